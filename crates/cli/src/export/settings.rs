//! Reads the settings of a zone, which take one request each.

use operator::reader::{Reader, is_temporary};
use plan::model::{ReadFault, unexpected_response};

use super::object::Object;

/// Adds the settings that the zone's plan can change to the object. Names those that the token may not read.
pub(super) async fn read(
    reader: &Reader,
    object: &mut Object,
    tick: impl Fn(),
) -> Result<Vec<String>, ReadFault> {
    let (kind, mut unread) = (object.kind(), Vec::new());
    for endpoint in
        kind.settings().endpoints.iter().filter(|it| it.path != kind.routes.collection && !it.only_if_named)
    {
        tick();
        match reader.one(&object.list.get(endpoint.path, "").ok_or_else(unexpected_response)?).await {
            Ok(response) if !endpoint.accepts(&response) => return Err(unexpected_response()),
            Ok(response) if response["editable"] != false => endpoint.read(&response, &mut object.wire),
            Err(fault) if is_temporary(&fault) => return Err(fault),
            Err(ReadFault::Api(error))
                if error.may_lack_permission() && endpoint.permission != kind.permissions.read =>
            {
                let permission = endpoint.permission.name.replace(": Edit", ": Read");
                let fields = kind.fields.iter().filter(|field| field.wire == endpoint.wire);
                unread.extend(fields.map(|it| format!("{}, which needs {permission:?}", it.name)));
            }
            // The zone's plan lacks the setting.
            Ok(_) | Err(_) => {}
        }
    }
    Ok(unread)
}

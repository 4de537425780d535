//! Reads the settings of a zone, which take one request each.

use cf_api::error::Class;
use kinds::Kind;
use kinds::table::Permission;
use model::{ReadFault, unexpected_response};
use operator::reader::{Reader, is_temporary};

use super::object::Object;
use crate::cloudflare::described;

/// Adds the settings that the zone's plan can change to the object. Names those that the token may not read.
pub(super) async fn read(
    reader: &Reader,
    object: &mut Object,
    tick: impl Fn(),
) -> Result<Vec<String>, ReadFault> {
    let (kind, mut refused) = (object.kind(), Vec::new());
    for endpoint in
        kind.settings().endpoints.iter().filter(|it| it.path != kind.routes.collection && !it.only_if_named)
    {
        tick();
        match reader.one(&object.list.get(endpoint.path, "").ok_or_else(unexpected_response)?).await {
            Ok(response) if !endpoint.accepts(&response) => return Err(unexpected_response()),
            // Outside the zone's plain settings, Cloudflare accepts writes in spite of this flag.
            Ok(response) if response["editable"] != false || !endpoint.path.contains("/settings/") => {
                endpoint.read(&response, &mut object.wire)
            }
            Err(fault) if is_temporary(&fault) => return Err(fault),
            Err(ReadFault::Api(error))
                if error.may_lack_permission() || error.class() == Class::Unauthorized =>
            {
                let fields = kind
                    .fields
                    .iter()
                    .filter(|field| kind.endpoint(field.wire).is_some_and(|own| own.path == endpoint.path));
                let fault = ReadFault::Api(error);
                refused.extend(fields.map(|field| unread(kind, field.name, endpoint.permission, &fault)));
            }
            // The zone's plan lacks the setting.
            Ok(_) | Err(_) => {}
        }
    }
    Ok(refused)
}

/// Names a field that Cloudflare refused to show, for the summary.
pub(super) fn unread(kind: &Kind, field: &str, permission: Permission, fault: &ReadFault) -> String {
    // The token has read the object, so it has the kind's own permission.
    if permission == kind.permissions.read {
        format!("{field} ({})", described(fault))
    } else {
        format!("{field}, which needs {:?} ({})", permission.reads, described(fault))
    }
}

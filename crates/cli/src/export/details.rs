//! Reads what a list does not show of one object: its separate fields, and the code of a Worker.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::rc::Rc;

use futures::stream;
use http::header::CONTENT_TYPE;
use kinds::export::{Download, DownloadedFile};
use kinds::json::put;
use kinds::table::UploadRoute;
use model::{ReadFault, ReadResponse, unexpected_response};
use operator::reader::{Reader, is_temporary};
use resources::shape::inventory::ObjectList;
use serde_json::{Value, json};

use super::object::Object;
use super::settings;

/// The response header that names a Worker's main module.
const ENTRY_POINT: &str = "cf-entrypoint";

pub(super) async fn get(
    reader: &Reader,
    list: &ObjectList,
    template: &'static str,
    id: &str,
) -> Result<Value, ReadFault> {
    reader.one(&list.get(template, id).ok_or_else(unexpected_response)?).await
}

/// Completes the object from its own endpoints. Returns the fields that the token may not read, each with the reason.
pub(super) async fn details(reader: &Reader, object: &mut Object) -> Result<Vec<String>, ReadFault> {
    let mut unread = Vec::new();
    let (kind, list, id) = (object.kind(), Rc::clone(&object.list), object.id().to_owned());
    if kind.routes.list.is_none() || kind.fields.iter().any(|field| !field.listed) {
        object.wire = get(reader, &list, kind.routes.item, &id).await?;
    }
    // Several fields can share an endpoint.
    let mut results: BTreeMap<&str, Result<Value, ReadFault>> = BTreeMap::new();
    for field in kind.fields {
        let Some((call, read)) = field.own_call.and_then(|call| Some((call, call.read?))) else { continue };
        let request = list.get(call.path, &id).ok_or_else(unexpected_response)?;
        let value = match read.paging {
            Some(paging) => match reader.list(&request, paging).await {
                // A field of another product stays unmanaged if the token may not read that product.
                Err(fault) if call.permission != kind.permissions.read && !is_temporary(&fault) => {
                    unread.push(settings::unread(kind, field.name, call.permission, &fault));
                    continue;
                }
                items => {
                    Some(items?.iter().flat_map(|item| (kind.hooks.conversion.entries)(item, &id)).collect())
                }
            },
            None => {
                let result = match results.remove(call.path) {
                    Some(result) => result,
                    None => reader.one(&request).await,
                };
                results.insert(call.path, result.clone());
                let response = result.clone().map_or_else(ReadResponse::Failed, ReadResponse::One);
                match resources::shape::means_empty(&read, &response) {
                    true => Some(json!([])),
                    false => result?.pointer(read.at).cloned(),
                }
            }
        };
        let value = value.filter(|value| value.is_array() == field.is_separate_set());
        put(&mut object.wire, field.wire, value.ok_or_else(unexpected_response)?);
    }
    if let Some(route) = kind.content_routes() {
        object.download = Some(download(reader, &list, route, &id).await?);
    }
    Ok(unread)
}

async fn download(
    reader: &Reader,
    list: &ObjectList,
    route: UploadRoute,
    id: &str,
) -> Result<Download, ReadFault> {
    let settings = get(reader, list, route.settings, id).await?;
    let (headers, bytes) =
        reader.download(&list.get(route.content, id).ok_or_else(unexpected_response)?).await?;
    let header =
        |name: &str| headers.get(name).map(|value| String::from_utf8_lossy(value.as_bytes()).into_owned());
    let content_type = header(CONTENT_TYPE.as_str()).unwrap_or_default();
    let Ok(boundary) = multer::parse_boundary(&content_type) else {
        let content_type = content_type.split(';').next().unwrap_or_default().trim().to_owned();
        return Ok(Download {
            settings,
            entry: None,
            files: vec![DownloadedFile { name: String::new(), content_type, bytes }],
        });
    };
    let mut parts = multer::Multipart::new(stream::iter([Ok::<_, Infallible>(bytes)]), boundary);
    let mut files = Vec::new();
    while let Some(part) = parts.next_field().await.map_err(|_| unexpected_response())? {
        let name = part.name().unwrap_or_default().to_owned();
        let content_type = part.content_type().map(|it| it.essence_str().to_owned()).unwrap_or_default();
        files.push(DownloadedFile {
            name,
            content_type,
            bytes: part.bytes().await.map_err(|_| unexpected_response())?.into(),
        });
    }
    // Without the header, only a single module is known to be the main one.
    let entry = header(ENTRY_POINT).or_else(|| (files.len() != 1).then(String::new));
    Ok(Download { settings, entry, files })
}

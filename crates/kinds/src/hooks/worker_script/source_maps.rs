//! Repeats in an upload the source maps that were added outside kflare, as long as their code is unchanged.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::applied::Applied;
use super::modules::SOURCE_MAP;
use crate::json::{items, text};
use crate::upload::{Change, File, Upload};

/// Returns the change that names the maps of replaced code. They are dropped, because they would falsify stack traces.
pub(super) fn preserve(
    upload: &mut Upload,
    build: &Value,
    applied: &Applied<'_>,
) -> Result<Option<Change>, String> {
    let (modules, mut stale) = (items(build, "modules"), Vec::new());
    let content = |name: &str| {
        STANDARD.decode(modules.iter().find(|it| it["name"] == name)?["content_base64"].as_str()?).ok()
    };
    for name in modules.iter().filter(|it| it["content_type"] == SOURCE_MAP).map(|it| text(it, "name")) {
        if applied.has_source_map(name) || upload.files.iter().any(|file| file.name == name) {
            continue;
        }
        let code =
            name.strip_suffix(".map").and_then(content).or_else(|| content(text(build, "main_module")));
        if code.is_some_and(|code| upload.files.iter().all(|file| *file.bytes != *code)) {
            stale.push(name);
            continue;
        }
        let bytes = content(name).ok_or_else(|| {
            format!(
                "the upload would lose the source map {name:?}, which cannot be read; add it to spec.modules"
            )
        })?;
        upload.files.push(File { name: name.to_owned(), content_type: SOURCE_MAP, bytes: bytes.into() });
    }
    Ok((!stale.is_empty()).then(|| ("modules", json!(stale), json!([]))))
}

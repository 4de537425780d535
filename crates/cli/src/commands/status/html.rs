//! Writes the report as one page. Its script draws the embedded JSON, and its policy forbids any other script or request.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::diagnosis::causes;
use crate::diagnosis::report::Report;

pub(super) fn render(report: &Report) -> serde_json::Result<String> {
    let data = json!({
        "report": report,
        "state": report.state(),
        "verdict": report.verdict(),
        "causes": causes::of(&report.hosts),
    });
    // A browser normalizes line endings before it computes a hash.
    let [style, script] = [include_str!("page.css"), include_str!("page.js")].map(|it| it.replace('\r', ""));
    Ok(format!(
        include_str!("page.html"),
        style = style,
        script = script,
        style_hash = STANDARD.encode(Sha256::digest(&style)),
        script_hash = STANDARD.encode(Sha256::digest(&script)),
        // Only `<` can end the element or start a comment in it.
        report = serde_json::to_string(&data)?.replace('<', "\\u003c"),
    ))
}

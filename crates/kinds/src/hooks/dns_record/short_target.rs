//! Detects a target that was probably meant as a name in the record's zone. Unlike `name`, a target is always a full name.

use serde_json::Value;

use super::record_type::RecordType;
use super::target::APEX;
use crate::json::text;

/// Returns the warning for a target without a dot. A trailing dot is the way to confirm such a name.
pub(super) fn remark(spec: &Value, zone: &str) -> Option<String> {
    let (field, target) = target(spec)?;
    if target.is_empty() || target == APEX || target.contains('.') {
        return None;
    }
    // A followed value may come from a Secret.
    let (field, example) =
        if spec["contentFrom"].is_object() { ("contentFrom", "www") } else { (field, target) };
    Some(format!(
        "the target in spec.{field} has no dot and does not resolve, because the zone is not appended to it; use the full \
         name, such as {example}.{zone}"
    ))
}

/// Returns the field that has the record's target, and that target as it is written.
fn target(spec: &Value) -> Option<(&'static str, &str)> {
    let content = text(spec, "content");
    let in_content = match RecordType::of(spec)? {
        RecordType::Cname | RecordType::Mx | RecordType::Ns | RecordType::Ptr => {
            return Some(("content", content));
        }
        RecordType::Srv => content.split_whitespace().next_back(),
        RecordType::Https | RecordType::Svcb => content.split_whitespace().nth(1),
        _ => return None,
    };
    Some(
        in_content
            .map_or_else(|| ("data.target", text(&spec["data"], "target")), |target| ("content", target)),
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_target_without_a_dot_gets_a_warning() {
        let warning =
            |kind: &str, content: &str| remark(&json!({"type": kind, "content": content}), "example.com");
        let short = [
            ("CNAME", "www"),
            ("MX", "www"),
            ("NS", "www"),
            ("PTR", "www"),
            ("SRV", "10 5 5060 www"),
            ("HTTPS", "1 www alpn=h2"),
        ];
        for (kind, content) in short {
            let warning = warning(kind, content).unwrap();
            assert!(warning.contains("spec.content ") && warning.ends_with(" www.example.com"), "{warning}");
        }
        let others = [
            ("CNAME", "@"),
            ("CNAME", "www.example.net"),
            ("CNAME", ""),
            ("MX", "."),
            ("MX", "localhost."),
            ("SRV", "0 0 0 ."),
            ("HTTPS", "1 . alpn=h2"),
            ("TXT", "www"),
        ];
        for (kind, content) in others {
            assert_eq!(warning(kind, content), None, "{kind} {content}");
        }
    }

    #[test]
    fn the_warning_names_the_field_and_shows_no_followed_value() {
        let structured = json!({"type": "SRV", "data": {"target": "sip"}});
        assert!(remark(&structured, "example.com").unwrap().contains("spec.data.target "));
        let followed = json!({"type": "CNAME", "content": "hidden", "contentFrom": {}});
        let warning = remark(&followed, "example.com").unwrap();
        assert!(warning.contains("spec.contentFrom ") && !warning.contains("hidden"), "{warning}");
    }
}

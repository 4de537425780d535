//! Removes from a request what a plan cannot know, so that the rest can be compared with what the operator sends.

use plan::model::request::is_placeholder_id;
use serde_json::Value;

/// A rule that waits for its list is created after new rules that follow it, so it needs a position that the plan, whose
/// lists fill at once, does not. The second plan checks the resulting order.
pub(super) fn drop_late_position(line: &mut String) {
    let Some((request, body)) = line.split_once("/rules ") else { return };
    let mut body: Value = serde_json::from_str(body).unwrap();
    if body["expression"].to_string().contains('$')
        && body["position"]["before"].as_str().is_some_and(is_placeholder_id)
    {
        body.as_object_mut().unwrap().remove("position");
        *line = format!("{request}/rules {body}");
    }
}

/// A plan does not know which bot settings a new zone will have, so its write repeats the defaults of all.
pub(super) fn drop_settings_of_other_plans(line: &mut String, sent: &[String]) {
    let Some((zone, body)) = line.split_once("/bot_management ") else { return };
    let request = format!("{zone}/bot_management ");
    let is_new = zone.rsplit('/').next().is_some_and(is_placeholder_id);
    let Some(sent) = sent.iter().find_map(|it| it.strip_prefix(&request)).filter(|_| is_new) else { return };
    let [mut body, sent]: [serde_json::Map<String, Value>; 2] =
        [body, sent].map(|it| serde_json::from_str(it).unwrap());
    body.retain(|name, _| sent.contains_key(name));
    *line = format!("{request}{}", Value::from(body));
}

/// The update of a new object repeats the nested defaults that its create returned, which a plan does not know.
pub(super) fn drop_defaults(line: &mut String, id: &str, created: &Value) {
    let Some((request, body)) = line.split_once(&format!("/{id} ")) else { return };
    let mut body: Value = serde_json::from_str(body).unwrap();
    for (name, nested) in body.as_object_mut().into_iter().flatten() {
        nested
            .as_object_mut()
            .into_iter()
            .for_each(|it| it.retain(|key, value| created[name][key] != *value));
    }
    *line = format!("{request}/{id} {body}");
}

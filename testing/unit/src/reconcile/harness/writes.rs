//! Applies creates, updates and deletes to the fake Cloudflare objects of a test.

use json_patch::merge;
use model::Write;
use serde_json::{Value, json};

use super::World;

impl World {
    pub(super) fn write(&mut self, write: &Write) -> Value {
        match write {
            Write::Create(body) => {
                self.created += 1;
                let mut object = body.clone();
                object["id"] = json!(format!("new{}", self.created));
                object["created_on"] = json!(self.now().to_string());
                self.live.push(object.clone());
                object
            }
            Write::Update(id, body) => {
                let object =
                    self.live.iter_mut().find(|item| item["id"] == json!(id)).expect("the updated object");
                merge(object, body);
                object.clone()
            }
            Write::Delete(id) => {
                self.live.retain(|item| item["id"] != json!(id));
                json!({"id": id})
            }
            _ => Value::Null,
        }
    }
}

pub(super) fn is_end(text: &str, word: &str) -> bool {
    word.strip_suffix('$').is_some_and(|end| text.ends_with(end))
}

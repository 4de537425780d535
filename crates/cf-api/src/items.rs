//! Stores the items of a list response as raw JSON text and parses each one on access.
//!
//! Parsed items take six times as much memory, and most are read only once.

use serde_json::Value;

/// The items of a list, in the order that the server returned them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Items {
    /// All items concatenated, so that thousands of items need only one allocation.
    text: String,
    ends: Vec<usize>,
}

impl Items {
    /// Returns the number of items.
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Returns true if there are no items.
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// Parses and returns the item at index `at`.
    pub fn get(&self, at: usize) -> Option<Value> {
        // Parsing cannot fail: the text was validated when it was received.
        serde_json::from_str(self.text(at)?).ok()
    }

    /// Iterates over the items, parsing each one lazily.
    pub fn iter(&self) -> impl Iterator<Item = Value> {
        (0..self.len()).filter_map(|at| self.get(at))
    }

    /// The text of one item.
    #[must_use]
    pub fn text(&self, at: usize) -> Option<&str> {
        let start = if at == 0 { 0 } else { *self.ends.get(at - 1)? };
        self.text.get(start..*self.ends.get(at)?)
    }

    /// Adds an item whose text is known to be JSON.
    pub fn push(&mut self, text: &str) {
        self.text.push_str(text);
        self.ends.push(self.text.len());
    }
}

impl FromIterator<Value> for Items {
    fn from_iter<I: IntoIterator<Item = Value>>(values: I) -> Self {
        let mut items = Items::default();
        values.into_iter().for_each(|value| items.push(&value.to_string()));
        items
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::Items;

    #[test]
    fn items_come_back_as_they_were_put_in() {
        let values = [json!({"id": "a"}), json!("ü"), json!(null), json!([1, {"b": 2.5}])];
        let items: Items = values.iter().cloned().collect();
        assert_eq!(items.len(), values.len());
        assert_eq!(items.iter().collect::<Vec<_>>(), values);
        assert_eq!((items.get(1), items.get(4)), (Some(json!("ü")), None));
        assert!(Items::default().is_empty() && Items::default().get(0).is_none());
    }
}

//! The syntax tree of a regular expression. Each node tracks upper bounds on the height and size that Go would compute,
//! to enforce Go's limits. Greediness and match preference are not stored, because only the existence of a match
//! matters.

pub(super) use regex_syntax::hir::Look;

use super::ExpressionError;
use super::ranges::Ranges;

/// Go's maximum tree height (`maxHeight` in regexp/syntax).
const HEIGHT_MAX: usize = 1_000;
/// Go's maximum estimated instruction count (`maxSize` in regexp/syntax: 128 MiB at 40 bytes each).
const SIZE_MAX: u64 = (128 << 20) / 40;
/// The maximum repeat count in RE2 and Go. Nested counts are multiplied.
pub(super) const REPEAT_MAX: u32 = 1_000;

#[derive(Debug)]
pub(super) enum Node {
    Empty,
    /// One of the code points of a class.
    Class(Ranges),
    Look(Look),
    Group(Box<Tree>),
    Concat(Vec<Tree>),
    Alternate(Vec<Tree>),
    /// A repetition with a minimum and an optional maximum count.
    Repeat(Box<Tree>, u32, Option<u32>),
}

/// A node and the measurements that Go's limits apply to.
#[derive(Debug)]
pub(super) struct Tree {
    pub(super) node: Node,
    /// An upper bound on the height of Go's tree.
    height: usize,
    /// An upper bound on Go's estimated instruction count.
    pub(super) size: u64,
    /// The largest product of nested repeat counts, ignoring anything inside a `{0}`.
    repeats: u32,
    /// `Some` for literal text, with whether it is case-insensitive. Go merges adjacent literals into one node.
    text: Option<bool>,
    /// An upper bound on how often Go can factor a common prefix out of alternatives that start with this node.
    length: usize,
}

impl Tree {
    fn leaf(node: Node, text: Option<bool>) -> Self {
        Self { node, height: 1, size: 1, repeats: 1, text, length: 1 }
    }

    pub(super) fn empty() -> Self {
        Self::leaf(Node::Empty, None)
    }

    /// A character as written, or the class of those that fold to it.
    pub(super) fn character(matched: Ranges, folding: bool) -> Self {
        Self::leaf(Node::Class(matched), Some(folding))
    }

    pub(super) fn class(class: Ranges) -> Self {
        Self::leaf(Node::Class(class), None)
    }

    pub(super) fn look(look: Look) -> Self {
        Self::leaf(Node::Look(look), None)
    }

    pub(super) fn group(inner: Self) -> Result<Self, ExpressionError> {
        let (height, size, repeats) = (inner.height + 1, inner.size + 2, inner.repeats);
        Self { node: Node::Group(Box::new(inner)), height, size, repeats, text: None, length: 1 }.checked()
    }

    pub(super) fn concat(items: Vec<Self>) -> Result<Self, ExpressionError> {
        let mut flat = Vec::with_capacity(items.len());
        for item in items {
            match item.node {
                Node::Concat(inner) => flat.extend(inner),
                _ => flat.push(item),
            }
        }
        if flat.len() < 2 {
            return Ok(flat.pop().unwrap_or_else(Self::empty));
        }
        let text = flat[0].text.filter(|text| flat.iter().all(|item| item.text == Some(*text)));
        let height = if text.is_some() { 1 } else { 1 + Self::highest(&flat) };
        let length = flat.len();
        let (size, repeats) = Self::sums(&flat);
        Self { node: Node::Concat(flat), height, size, repeats, text, length }.checked()
    }

    pub(super) fn alternate(items: Vec<Self>) -> Result<Self, ExpressionError> {
        let mut flat = Vec::with_capacity(items.len());
        for item in items {
            match item.node {
                Node::Alternate(inner) => flat.extend(inner),
                _ => flat.push(item),
            }
        }
        if flat.len() < 2 {
            return Ok(flat.pop().unwrap_or_else(Self::empty));
        }
        // Go repeatedly factors common prefixes out of adjacent alternatives, adding two levels each time.
        let longest = flat.iter().map(|item| item.length).max().unwrap_or(0);
        let height = 1 + Self::highest(&flat) + 2 * longest.min(flat.len() - 1);
        let (size, repeats) = Self::sums(&flat);
        let size = size + flat.len() as u64 - 1;
        Self { node: Node::Alternate(flat), height, size, repeats, text: None, length: longest }.checked()
    }

    /// `*`, `+` or `?`.
    pub(super) fn starred(inner: Self, min: u32, max: Option<u32>) -> Result<Self, ExpressionError> {
        let size = inner.size + 2;
        let (height, repeats) = (inner.height + 1, inner.repeats);
        Self { node: Node::Repeat(Box::new(inner), min, max), height, size, repeats, text: None, length: 1 }
            .checked()
    }

    /// Builds `{min,max}`. Returns `None` if the nested repeat counts exceed Go's limit.
    pub(super) fn counted(inner: Self, min: u32, max: Option<u32>) -> Result<Option<Self>, ExpressionError> {
        let times = max.unwrap_or(min);
        let repeats = if max == Some(0) { 1 } else { times.max(1).saturating_mul(inner.repeats) };
        if times > 1 && repeats > REPEAT_MAX {
            return Ok(None);
        }
        let times = u64::from(times);
        let size = match max {
            None => 2 + times.max(1) * inner.size,
            Some(_) => times * inner.size + (times - u64::from(min).min(times)),
        };
        let height = inner.height + 1;
        let node = Node::Repeat(Box::new(inner), min, max);
        Self { node, height, size: size.max(1), repeats, text: None, length: 1 }.checked().map(Some)
    }

    fn highest(items: &[Self]) -> usize {
        items.iter().map(|item| item.height).max().unwrap_or(0)
    }

    fn sums(items: &[Self]) -> (u64, u32) {
        (items.iter().map(|item| item.size).sum(), items.iter().map(|item| item.repeats).max().unwrap_or(1))
    }

    fn checked(self) -> Result<Self, ExpressionError> {
        if self.height > HEIGHT_MAX {
            return Err(ExpressionError::TooDeep);
        }
        if self.size > SIZE_MAX { Err(ExpressionError::TooLarge) } else { Ok(self) }
    }
}

//! Compiles a regular expression tree to an automaton of `regex-automata`, whose time is proportional to path length times size.

use regex_automata::nfa::thompson::pikevm::PikeVM;
use regex_automata::nfa::thompson::{Compiler, Config, WhichCaptures};
use regex_syntax::hir::{Class, ClassUnicode, ClassUnicodeRange, Hir, Repetition};

use super::ExpressionError;
use super::ranges::{Ranges, SURROGATES};
use super::tree::{Node, Tree};

/// Maximum number of Go's instructions per expression, with repetitions expanded. Go accepts more, but such an expression
/// costs each connector many megabytes.
pub(super) const PROGRAM_MAX: usize = 1 << 17;

/// The automaton reads bytes, so a Unicode class takes many states.
const AUTOMATON_BYTES_MAX: usize = 32 << 20;

pub(super) fn compile(tree: &Tree) -> Result<PikeVM, ExpressionError> {
    if tree.size > PROGRAM_MAX as u64 {
        return Err(ExpressionError::TooLarge);
    }
    let config =
        Config::new().which_captures(WhichCaptures::Implicit).nfa_size_limit(Some(AUTOMATON_BYTES_MAX));
    let automaton = Compiler::new().configure(config).build_from_hir(&hir(tree));
    automaton.and_then(PikeVM::new_from_nfa).map_err(|_| ExpressionError::TooLarge)
}

/// Whether the expression matches anywhere in the text.
pub(super) fn matches(program: &PikeVM, text: &[u8]) -> bool {
    // Go reads each byte that is not valid UTF-8 as one U+FFFD, where Rust's lossy conversion joins up to three.
    let mut decoded = String::with_capacity(text.len());
    for chunk in text.utf8_chunks() {
        decoded.push_str(chunk.valid());
        decoded.extend(chunk.invalid().iter().map(|_| char::REPLACEMENT_CHARACTER));
    }
    // Unlike `is_match`, this goes on after an empty match within a character, which does not count.
    program.find(&mut program.create_cache(), &decoded).is_some()
}

// Recurses as deep as the tree, whose height is bounded.
fn hir(tree: &Tree) -> Hir {
    match &tree.node {
        Node::Empty => Hir::empty(),
        Node::Class(ranges) => class(ranges),
        Node::Look(look) => Hir::look(*look),
        Node::Group(inner) => hir(inner),
        Node::Concat(items) => Hir::concat(items.iter().map(hir).collect()),
        Node::Alternate(items) => Hir::alternation(items.iter().map(hir).collect()),
        Node::Repeat(inner, min, max) => {
            Hir::repetition(Repetition { min: *min, max: *max, greedy: true, sub: Box::new(hir(inner)) })
        }
    }
}

fn class(ranges: &Ranges) -> Hir {
    let characters = ranges.without(&Ranges::new([SURROGATES]));
    let range = |(low, high)| Some(ClassUnicodeRange::new(char::from_u32(low)?, char::from_u32(high)?));
    Hir::class(Class::Unicode(ClassUnicode::new(characters.iter().filter_map(range))))
}

//! Inserts blocks of lines into a generated scenario at random positions, without reordering either.

use harness::random::Random;

/// Lines that must stay together.
pub(super) type Block = Vec<String>;

/// The lines that create the namespaces, which every other line needs.
const PREAMBLE: usize = 2;

/// Inserts the first manifests into the first half of the lines, and the events into the second half.
pub(super) fn weave(random: &mut Random, lines: &mut Vec<String>, manifests: Vec<Block>, events: Vec<Block>) {
    let middle = lines.len() / 2;
    let mut blocks = placed(random, PREAMBLE, middle, manifests);
    blocks.extend(placed(random, middle, lines.len(), events));
    *lines = woven(lines, blocks);
}

/// Draws an ascending position between `from` and `to` for each block.
fn placed(random: &mut Random, from: usize, to: usize, blocks: Vec<Block>) -> Vec<(usize, Block)> {
    let span = to.saturating_sub(from) + 1;
    let mut positions: Vec<usize> = blocks.iter().map(|_| from + random.below(span)).collect();
    positions.sort_unstable();
    positions.into_iter().zip(blocks).collect()
}

/// The lines with each block before the line at its position.
fn woven(lines: &[String], blocks: Vec<(usize, Block)>) -> Vec<String> {
    let mut blocks = blocks.into_iter().peekable();
    let mut all = Vec::new();
    for at in 0..=lines.len() {
        while let Some((_, block)) = blocks.next_if(|(position, _)| *position <= at) {
            all.extend(block);
        }
        all.extend(lines.get(at).cloned());
    }
    all
}

#[cfg(test)]
mod tests {
    #[test]
    fn blocks_stay_together_and_in_order() {
        let text = |lines: &[&str]| lines.iter().map(|line| (*line).to_owned()).collect::<Vec<_>>();
        let blocks = vec![(0, text(&["a", "b"])), (1, text(&["c"])), (9, text(&["d"]))];
        assert_eq!(super::woven(&text(&["1", "2"]), blocks), text(&["a", "b", "1", "c", "2"]));
    }
}

//! Expands the range and the templates of BIND's `$GENERATE` directive.

/// BIND's limit on the width of a number.
const WIDTH_MAX: usize = 127;

/// Parses `START-STOP` or `START-STOP/STEP`.
pub(super) fn range(word: &str) -> Option<impl ExactSizeIterator<Item = u32> + use<>> {
    let (ends, step) = word.split_once('/').unwrap_or((word, "1"));
    let (start, stop) = ends.split_once('-')?;
    let (start, end, step) =
        (start.parse().ok()?, stop.parse::<u32>().ok()?.checked_add(1)?, step.parse().ok()?);
    (start < end && step > 0).then(|| (start..end).step_by(step))
}

/// Replaces each `$` and `${OFFSET,WIDTH,BASE}` with a number.
pub(super) fn expand(mut template: &str, number: u32) -> Option<String> {
    let mut text = String::new();
    while let Some(at) = template.find(['$', '\\']) {
        text.push_str(&template[..at]);
        let rest = &template[at + 1..];
        let (replacement, used) = match (template.as_bytes()[at], rest.chars().next()) {
            (b'\\', Some('"')) => ("\"".to_owned(), 1),
            (b'\\', next) => (format!("\\{}", next?), next?.len_utf8()),
            (_, Some('$')) => ("$".to_owned(), 1),
            (_, Some('{')) => {
                let end = rest.find('}')?;
                (modified(&rest[1..end], number)?, end + 1)
            }
            _ => (number.to_string(), 0),
        };
        text.push_str(&replacement);
        template = &rest[used..];
    }
    Some(text + template)
}

fn modified(modifier: &str, number: u32) -> Option<String> {
    let mut parts = modifier.splitn(3, ',');
    let number = parts.next()?.parse::<i32>().ok()?.checked_add_unsigned(number)?;
    let width = parts.next().unwrap_or("0").parse().ok().filter(|width| *width <= WIDTH_MAX)?;
    let base = parts.next().unwrap_or("d");
    let text = match base {
        "d" => format!("{number:0width$}"),
        "o" => format!("{number:0width$o}"),
        "x" | "X" => format!("{number:0width$x}"),
        // Hexadecimal digits as the labels of a reverse name. The width includes the dots.
        "n" | "N" => {
            let digits = format!("{number:x}");
            let labels = digits.chars().rev().chain(std::iter::repeat('0')).flat_map(|digit| [digit, '.']);
            labels.take(width.max(2 * digits.len() - 1)).collect()
        }
        _ => return None,
    };
    Some(if matches!(base, "X" | "N") { text.to_ascii_uppercase() } else { text })
}

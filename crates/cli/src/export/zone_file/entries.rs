//! Prepares a zone file for the `domain` crate's parser, which drops comments and knows neither BIND's time units, such as
//! `1h`, nor all record types that Cloudflare has.

/// The types whose data the library parses.
const PARSED: [&str; 17] = [
    "A",
    "AAAA",
    "CAA",
    "CNAME",
    "DNSKEY",
    "DS",
    "HTTPS",
    "MX",
    "NAPTR",
    "NS",
    "OPENPGPKEY",
    "PTR",
    "SRV",
    "SSHFP",
    "SVCB",
    "TLSA",
    "TXT",
];

/// The longest string in a TXT record, with its quotes. kflare splits longer ones, but the library rejects them.
const STRING_BYTES_MAX: usize = 257;

/// The seconds in each of BIND's time units.
const UNITS: [(char, u32); 5] = [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400), ('w', 604_800)];

/// A directive or a record.
#[derive(Debug, Default)]
pub(super) struct Entry {
    /// The line on which it starts.
    pub(super) line: usize,
    /// Whether it starts with white space, and so has the owner of the previous record.
    pub(super) is_indented: bool,
    /// Its words, with their quotes.
    pub(super) words: Vec<String>,
    pub(super) comment: String,
}

/// Splits a file into entries. The error has a line and a message.
pub(super) fn split(text: &str) -> Result<Vec<Entry>, (usize, &'static str)> {
    let (mut entries, mut entry, mut depth) = (Vec::new(), Entry::default(), 0);
    for (line, text) in (1..).zip(text.lines()) {
        if depth == 0 {
            entry = Entry { line, is_indented: text.starts_with([' ', '\t']), ..Entry::default() };
        }
        depth += entry.add_line(text).ok_or((line, "a quote is not closed"))?;
        if depth < 0 {
            return Err((line, "a parenthesis is closed but was not opened"));
        } else if depth == 0 && !entry.words.is_empty() {
            entries.push(std::mem::take(&mut entry));
        }
    }
    if depth > 0 { Err((entry.line, "a parenthesis is not closed")) } else { Ok(entries) }
}

impl Entry {
    /// Adds the words and the comment of a line. Returns the number of parentheses that it leaves open, or `None` if it
    /// ends inside quotes.
    fn add_line(&mut self, text: &str) -> Option<isize> {
        let (mut word, mut is_quoted, mut is_escaped, mut opened) = (String::new(), false, false, 0);
        for (at, c) in text.char_indices() {
            let is_separator = !is_quoted && !is_escaped && (c.is_ascii_whitespace() || "();".contains(c));
            is_quoted ^= c == '"' && !is_escaped;
            is_escaped = c == '\\' && !is_escaped;
            match c {
                _ if !is_separator => word.push(c),
                ';' => {
                    self.comment = format!("{} {}", self.comment, text[at + 1..].trim()).trim().to_owned();
                    break;
                }
                _ => {
                    opened += isize::from(c == '(') - isize::from(c == ')');
                    self.words.extend(Some(std::mem::take(&mut word)).filter(|word| !word.is_empty()));
                }
            }
        }
        self.words.extend(Some(word).filter(|word| !word.is_empty()));
        (!is_quoted).then_some(opened)
    }

    /// The name of a directive, such as `$TTL`, in upper case.
    pub(super) fn directive(&self) -> Option<String> {
        self.words.first().filter(|word| word.starts_with('$')).map(|word| word.to_ascii_uppercase())
    }

    /// The index of the record type. Only the owner, a TTL and a class come before it.
    fn type_index(&self) -> usize {
        let is_type = |word: &String| {
            !word.starts_with(|c: char| c.is_ascii_digit())
                && !["IN", "CH", "HS"].contains(&word.to_ascii_uppercase().as_str())
        };
        let owner = usize::from(!self.is_indented);
        self.words.iter().skip(owner).position(is_type).map_or(self.words.len(), |at| at + owner)
    }

    /// The record type in upper case, and the words of the data.
    pub(super) fn record(&self) -> (String, &[String]) {
        let (record_type, data) = self.words[self.type_index()..].split_first().unzip();
        (record_type.map(|it| it.to_ascii_uppercase()).unwrap_or_default(), data.unwrap_or_default())
    }

    /// The entry as one line that the library can parse. Data that it cannot is replaced with an empty TXT record, which
    /// keeps the owner and the TTL.
    pub(super) fn normalized(&self) -> String {
        let (mut words, directive) = (self.words.clone(), self.directive());
        let (times, (record_type, data)) = (usize::from(!self.is_indented)..self.type_index(), self.record());
        let times = match directive.as_deref() {
            Some("$TTL") => 1..words.len(),
            Some(_) => 0..0,
            None => times,
        };
        for word in &mut words[times] {
            *word = seconds(word).map_or_else(|| word.to_ascii_uppercase(), |seconds| seconds.to_string());
        }
        if let Some(owner) = words.first_mut().filter(|_| !self.is_indented) {
            // Route 53 writes * as an octal escape, and GoDaddy ends some relative names with the origin's @.
            *owner = owner.strip_suffix(".@").unwrap_or(owner).replace(r"\052", "*");
        }
        // GoDaddy exports words such as "Parked" instead of the addresses of its own services.
        let is_word =
            record_type == "A" && data.first().is_some_and(|it| it.starts_with(char::is_alphabetic));
        let is_parsed = PARSED.contains(&record_type.as_str())
            && !is_word
            && data.iter().all(|word| word.len() <= STRING_BYTES_MAX);
        if directive.is_none()
            && !is_parsed
            && !data.is_empty()
            && record_type.bytes().all(|it| it.is_ascii_alphanumeric())
        {
            words.splice(self.type_index().., ["TXT \"\"".to_owned()]);
        }
        let mut line = if self.is_indented && directive.is_none() { " ".to_owned() } else { String::new() };
        for byte in words.join(" ").bytes() {
            match byte {
                b' '..=b'~' => line.push(byte.into()),
                _ => line.push_str(&format!("\\{byte:03}")),
            }
        }
        line
    }
}

/// Converts a time such as `1h30m`.
fn seconds(word: &str) -> Option<u32> {
    word.to_ascii_lowercase().split_inclusive(|c: char| !c.is_ascii_digit()).try_fold(0_u32, |sum, part| {
        let (number, unit) = UNITS
            .iter()
            .find_map(|(name, unit)| Some((part.strip_suffix(*name)?, *unit)))
            .unwrap_or((part, 1));
        sum.checked_add(number.parse::<u32>().ok()?.checked_mul(unit)?)
    })
}

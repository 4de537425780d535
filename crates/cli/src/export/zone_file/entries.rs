//! Splits a zone file into entries and words, as BIND does (RFC 1035, 5.1), but keeps the comments.

/// The most words in one entry. The data of a record has at most this many bytes.
const WORDS_MAX: usize = 65_535;

/// A directive or a record.
#[derive(Debug, Default)]
pub(super) struct Entry<'t> {
    /// The line on which it starts.
    pub(super) line: usize,
    /// Whether it starts with white space, and so has the owner of the previous record.
    pub(super) is_indented: bool,
    /// Its words, with their quotes and escapes. There is at least one.
    pub(super) words: Vec<&'t str>,
    pub(super) comment: String,
}

impl Entry<'_> {
    /// The name of a directive, such as `$TTL`, in upper case.
    pub(super) fn directive(&self) -> Option<String> {
        self.words[0].starts_with('$').then(|| self.words[0].to_ascii_uppercase())
    }
}

/// An iterator over the entries of a text. An error has a line and a message, and is the last item.
pub(super) struct Entries<'t> {
    rest: &'t str,
    /// The line that has been reached.
    pub(super) line: usize,
}

impl<'t> Entries<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        // DOS tools end a file with Ctrl-Z.
        Self { rest: text.trim_end_matches('\u{1a}'), line: 1 }
    }

    /// Reads up to the next line break outside parentheses.
    fn entry(&mut self) -> Result<Entry<'t>, (usize, &'static str)> {
        let is_indented = self.rest.starts_with([' ', '\t']);
        let (mut entry, mut depth) = (Entry { line: self.line, is_indented, ..Entry::default() }, 0);
        while let Some(first) = self.rest.bytes().next() {
            let length = match first {
                b'\r' if self.rest.starts_with("\r\n") => 2,
                b'\r' | b'\n' | b' ' | b'\t' | b'(' | b')' => 1,
                b';' => self.rest.find(['\r', '\n']).unwrap_or(self.rest.len()),
                _ => word_length(self.rest).ok_or((self.line, "a quote is not closed"))?,
            };
            let token;
            (token, self.rest) = self.rest.split_at(length);
            self.line += token.matches('\n').count() + usize::from(token == "\r");
            match first {
                b'\r' | b'\n' if depth == 0 => break,
                b'\r' | b'\n' | b' ' | b'\t' => {}
                b'(' => depth += 1,
                b')' if depth == 0 => return Err((self.line, "a parenthesis is closed but was not opened")),
                b')' => depth -= 1,
                b';' => entry.comment.extend([token[1..].trim(), " "]),
                _ if entry.words.len() == WORDS_MAX => return Err((entry.line, "the entry is too long")),
                _ => entry.words.push(token),
            }
        }
        if depth > 0 { Err((entry.line, "a parenthesis is not closed")) } else { Ok(entry) }
    }
}

impl<'t> Iterator for Entries<'t> {
    type Item = Result<Entry<'t>, (usize, &'static str)>;

    fn next(&mut self) -> Option<Self::Item> {
        while !self.rest.is_empty() {
            match self.entry() {
                Ok(entry) if entry.words.is_empty() => {}
                result => return Some(result.inspect_err(|_| self.rest = "")),
            }
        }
        None
    }
}

/// The bytes of the word that starts a text, or `None` if its line ends inside quotes.
fn word_length(text: &str) -> Option<usize> {
    let (is_quoted, mut is_escaped) = (text.starts_with('"'), false);
    for (at, byte) in text.bytes().enumerate().skip(is_quoted.into()) {
        match byte {
            b'\r' | b'\n' if !(is_quoted && is_escaped) => return (!is_quoted).then_some(at),
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => return Some(at + usize::from(is_quoted)),
            b' ' | b'\t' | b'(' | b')' | b';' if !is_quoted => return Some(at),
            _ => {}
        }
    }
    (!is_quoted).then_some(text.len())
}

/// A word without its quotes.
pub(super) fn unquoted(word: &str) -> &str {
    word.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(word)
}

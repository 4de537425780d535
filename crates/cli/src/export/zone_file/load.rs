//! Loads a zone file as BIND does: follows its directives, and gives each record its full name and its TTL.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{anyhow, bail};
use domain::base::iana::{Class, Rtype};
use domain::base::scan::{Symbol, Symbols};

use super::entries::{Entries, Entry, unquoted};
use super::lines::Lines;
use super::{TAGS, data, generate};
use crate::cloudflare::is_in_zone;
use crate::manifest::{self, source};
use crate::output::terminal::{cut, escaped};

/// The most records in a file. It is what `kflare plan` reads at once.
pub(super) const RECORDS_MAX: usize = 50_000;

/// The most text that `$INCLUDE` and `$GENERATE` may add. It allows 300 bytes for each record.
const ADDED_BYTES_MAX: usize = 16 * 1024 * 1024;

/// BIND's limit on the templates of `$GENERATE`, which is that of a record's data.
const TEMPLATE_BYTES_MAX: usize = 65_535;

/// The longest name: 255 bytes (RFC 1035, 2.3.4), each of which may be an escape of four characters.
const NAME_BYTES_MAX: usize = 4 * 255;

/// How deep files may include each other. It stops a file that includes itself.
const DEPTH_MAX: usize = 8;

/// The maximum length of an entry in an error.
const ENTRY_CHARACTERS: usize = 150;

/// The TTL in a file that gives none, which BIND refuses.
const TTL_DEFAULT: u32 = 3_600;

/// The seconds in each of BIND's time units.
const UNITS: [(char, u32); 5] = [('s', 1), ('m', 60), ('h', 3_600), ('d', 86_400), ('w', 604_800)];

/// A record. Names have no final dot, except for the root.
pub(super) struct ZoneFileRecord {
    pub(super) position: usize,
    pub(super) name: String,
    pub(super) record_type: String,
    pub(super) ttl: u32,
    pub(super) data: String,
    pub(super) comment: String,
    /// Its target, if that was written like a full name but without the final dot.
    pub(super) doubtful_target: Option<String>,
}

/// The name, in lower case, and the type of records that share one TTL (RFC 2181, 5.2).
type RecordSet = (String, String);

#[derive(Default)]
struct Loader {
    zone: String,
    /// The directory of the first file, unless that is standard input.
    directory: Option<PathBuf>,
    origin: String,
    owner: Option<String>,
    default_ttl: Option<u32>,
    last_ttl: Option<u32>,
    /// Among adjacent records of one owner, the first TTL of a set counts. It then replaces that in `ttls`.
    adjacent_ttls: BTreeMap<RecordSet, u32>,
    /// That owner and its name servers, whose records do not end its run.
    adjacent_names: BTreeSet<String>,
    ttls: BTreeMap<RecordSet, u32>,
    counted: usize,
    added_bytes: usize,
    records: Vec<ZoneFileRecord>,
    lines: Lines,
}

pub(super) fn load(path: &Path, text: &str, zone: &str) -> anyhow::Result<(Vec<ZoneFileRecord>, Lines)> {
    let directory =
        path.canonicalize().ok().filter(|it| it.is_file()).and_then(|it| Some(it.parent()?.to_owned()));
    let mut loader =
        Loader { zone: zone.to_owned(), origin: zone.to_owned(), directory, ..Loader::default() };
    loader.file(&escaped(&source::name(path)), text, 0)?;
    for record in loader.records.iter_mut().filter(|it| data::fields(&it.record_type).is_some()) {
        let ttl = loader.ttls[&record.set()];
        if std::mem::replace(&mut record.ttl, ttl) != ttl {
            loader.lines.note(
                record.position,
                "records of one name and type share a TTL, as in BIND, which changed it in {}",
            );
        }
    }
    Ok((loader.records, loader.lines))
}

impl ZoneFileRecord {
    fn set(&self) -> RecordSet {
        (self.name.to_ascii_lowercase(), self.record_type.clone())
    }
}

impl Loader {
    fn file(&mut self, file: &str, text: &str, depth: usize) -> anyhow::Result<()> {
        let start = self.measure(file, text)?;
        for entry in Entries::new(text).flatten() {
            let (line, position) = (entry.line, start + entry.line);
            let invalid = |problem: &str| {
                let words = escaped(&cut(&entry.words.join(" "), ENTRY_CHARACTERS));
                anyhow!("{file}:{line}: invalid zone file entry ({problem}): {words}")
            };
            match (entry.directive().as_deref(), &entry.words[1..]) {
                (None, _) => self.entry(&entry, position).map_err(invalid)?,
                (Some("$TTL"), [ttl]) => self.default_ttl = Some(seconds(ttl).map_err(invalid)?),
                (Some("$ORIGIN"), [name]) => self.set_origin(name, position).map_err(invalid)?,
                (Some("$DATE"), [_]) => {}
                (Some("$GENERATE"), words) => self.generate(words, position).map_err(invalid)?,
                (Some("$INCLUDE"), [path, origin @ ..]) if origin.len() <= 1 => {
                    let text = self
                        .included(unquoted(path), depth)
                        .map_err(|why| anyhow!("{file}:{line}: {why}"))?;
                    let outer = (self.origin.clone(), self.owner.clone());
                    origin.iter().try_for_each(|name| self.set_origin(name, position)).map_err(invalid)?;
                    self.commit();
                    self.file(&escaped(unquoted(path)), &text, depth + 1)?;
                    (self.origin, self.owner) = outer;
                }
                _ => return Err(invalid("expected $ORIGIN NAME, $TTL TIME, $INCLUDE FILE or $GENERATE")),
            }
        }
        self.commit();
        Ok(())
    }

    /// Counts the records of a file before any is parsed or kept. Returns the position before its first line.
    fn measure(&mut self, file: &str, text: &str) -> anyhow::Result<usize> {
        let mut entries = Entries::new(text);
        for entry in &mut entries {
            let entry = entry.map_err(|(line, problem)| anyhow!("{file}:{line}: {problem}"))?;
            self.counted += match entry.directive().as_deref() {
                Some("$GENERATE") => {
                    entry.words.get(1).and_then(|it| generate::range(it)).map_or(0, |it| it.len())
                }
                Some("$ORIGIN" | "$TTL") => 0,
                _ => 1,
            };
            if self.counted > RECORDS_MAX {
                bail!(
                    "{file}:{}: the zone has more than {RECORDS_MAX} records: convert it in several parts",
                    entry.line
                );
            }
        }
        Ok(self.lines.add_file(file, entries.line))
    }

    /// Reads an included file. A zone file from someone else must not copy arbitrary files into the output.
    fn included(&mut self, path: &str, depth: usize) -> anyhow::Result<String> {
        // BIND looks only in the working directory.
        let found = self.directory.as_ref().and_then(|directory| {
            let paths = [path.into(), directory.join(path)].into_iter().flat_map(|it| it.canonicalize());
            paths.into_iter().find(|it| it.starts_with(directory) && it.is_file())
        });
        let Some(found) = found else {
            bail!(
                "$INCLUDE is not supported for {}, which is not a file in or below the zone file's directory: move it \
                 there, or expand the zone with named-compilezone",
                escaped(&cut(path, ENTRY_CHARACTERS))
            );
        };
        if depth == DEPTH_MAX {
            bail!("$INCLUDE is nested more than {DEPTH_MAX} deep: check that no file includes itself");
        }
        self.add_bytes(found.metadata()?.len().try_into()?).map_err(|why| anyhow!(why))?;
        Ok(manifest::read_text(&found)?)
    }

    fn add_bytes(&mut self, bytes: usize) -> Result<(), &'static str> {
        self.added_bytes += bytes;
        if self.added_bytes > ADDED_BYTES_MAX {
            Err("$INCLUDE and $GENERATE add more than 16 MiB")
        } else {
            Ok(())
        }
    }

    fn commit(&mut self) {
        self.adjacent_names.clear();
        self.ttls.extend(std::mem::take(&mut self.adjacent_ttls));
    }

    fn set_origin(&mut self, word: &str, position: usize) -> Result<(), &'static str> {
        if self.origin != "." && is_in_zone(&word.to_ascii_lowercase(), &self.zone) {
            self.lines.note(position, "the origin in {} lacks its final dot, but was read as a full name");
            self.origin = ".".to_owned();
        }
        self.origin = absolute(word, &self.origin)?;
        Ok(())
    }

    fn entry(&mut self, entry: &Entry<'_>, position: usize) -> Result<(), &'static str> {
        if !entry.is_indented {
            self.owner = Some(self.owner_name(entry.words[0], position)?);
        }
        let name = self.owner.clone().ok_or("the first record needs a name at the start of its line")?;
        let record =
            self.record(name, &entry.words[usize::from(!entry.is_indented)..], &entry.comment, position)?;
        if !self.adjacent_names.contains(&record.name) {
            self.commit();
            self.adjacent_names.insert(record.name.clone());
        }
        self.adjacent_names.extend((record.record_type == "NS").then(|| record.data.clone()));
        self.last_ttl = Some(*self.adjacent_ttls.entry(record.set()).or_insert(record.ttl));
        self.records.push(record);
        Ok(())
    }

    fn owner_name(&mut self, word: &str, position: usize) -> Result<String, &'static str> {
        let mut note = |note| self.lines.note(position, note);
        let mut word = word.to_owned();
        if word.split('.').next() == Some(r"\052") {
            note(r"\052 in {} was read as *, as Route 53 means it; BIND reads the digit 4");
            word = word.replacen(r"\052", "*", 1);
        }
        if let Some(name) = word.strip_suffix(".@") {
            note("the final .@ in {} was read as the origin, as GoDaddy means it");
            word.truncate(name.len());
        }
        if !word.is_ascii() {
            note("the name in {} was converted to punycode");
        }
        let lower = word.to_ascii_lowercase();
        let is_domain = [".com", ".net", ".org"].iter().any(|end| lower.ends_with(end));
        if is_domain && self.origin != "." && !is_in_zone(&lower, &self.zone) {
            note(
                "the name in {} has no final dot, so the origin was appended; remove the record if it is another zone's",
            );
        }
        absolute(&word, &self.origin)
    }

    fn generate(&mut self, words: &[&str], position: usize) -> Result<(), &'static str> {
        const USAGE: &str =
            "expected $GENERATE START-STOP[/STEP] NAME [TTL] TYPE DATA, with $ or ${OFFSET,WIDTH,BASE}";
        let [range, owner, between @ .., data] = words else { return Err(USAGE) };
        if words.concat().len() > TEMPLATE_BYTES_MAX || between.concat().contains('$') {
            return Err(USAGE);
        }
        for number in generate::range(range).ok_or(USAGE)? {
            let expand = |template| generate::expand(unquoted(template), number).ok_or(USAGE);
            let name = absolute(&expand(owner)?, &self.origin)?;
            let rest = format!("{} {}", between.join(" "), expand(data)?);
            self.add_bytes(name.len() + rest.len())?;
            let entry = Entries::new(&rest).flatten().next().ok_or(USAGE)?;
            let record = self.record(name, &entry.words, "", position)?;
            self.last_ttl = Some(record.ttl);
            self.ttls.insert(record.set(), record.ttl);
            self.records.push(record);
        }
        Ok(())
    }

    /// Parses the words after an owner.
    fn record(
        &mut self,
        name: String,
        words: &[&str],
        comment: &str,
        position: usize,
    ) -> Result<ZoneFileRecord, &'static str> {
        let (ttl, record_type, words) = head(words)?;
        if record_type == "SOA" && ttl.or(self.default_ttl).or(self.last_ttl).is_none() {
            self.default_ttl = words.last().and_then(|minimum| seconds(minimum).ok());
        }
        let ttl = ttl.or(self.default_ttl).or(self.last_ttl).unwrap_or(TTL_DEFAULT);
        let mut doubtful_target = None;
        let target = |word: &str| {
            let name = absolute(word, &self.origin)?;
            let is_like_domain = word
                .rsplit_once('.')
                .is_some_and(|(_, end)| end.starts_with(char::is_alphanumeric) && !end.contains('/'));
            doubtful_target = (is_like_domain && self.origin != ".").then(|| name.to_ascii_lowercase());
            Ok(name)
        };
        let data = match (data::fields(&record_type), words) {
            (Some(fields), [r"\#", words @ ..]) => {
                data::decoded(fields, words).ok_or("the hexadecimal data does not fit its length or type")?
            }
            // GoDaddy exports words such as "Parked" instead of the addresses of its own services.
            (_, [word, ..]) if record_type == "A" && word.starts_with(char::is_alphabetic) => words.join(" "),
            (Some(fields), _) => data::plain(fields, words, target)?,
            (None, _) => words.join(" "),
        };
        let is_split = words.len() > 1 || !(comment.is_empty() || comment.starts_with(TAGS));
        let is_misread = |word: &&str| !word.starts_with('"') && (is_split || word.starts_with(['\'', '“']));
        if record_type == "TXT" && words[0] != r"\#" && words.iter().any(is_misread) {
            let note = "the text in {} is not in double quotes, so it loses its spaces and ends at a semicolon; put quotes around it";
            self.lines.note(position, note);
        }
        Ok(ZoneFileRecord {
            position,
            name,
            record_type,
            ttl,
            data,
            comment: comment.to_owned(),
            doubtful_target,
        })
    }
}

/// Splits the words after an owner into the TTL, the type and the data.
pub(super) fn head<'w>(
    mut words: &'w [&'w str],
) -> Result<(Option<u32>, String, &'w [&'w str]), &'static str> {
    let mut ttl = None;
    while let Some(word) = words.split_off_first() {
        if !word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
            break;
        }
        match word.parse::<Class>() {
            Ok(Class::IN) => {}
            Ok(_) => return Err("the class must be IN"),
            Err(_) if word.starts_with(char::is_alphabetic) => {
                // This turns TYPE1 into A.
                let known = word.parse::<Rtype>().map(|it| it.to_string());
                return Ok((ttl, known.unwrap_or_else(|_| word.to_ascii_uppercase()), words));
            }
            Err(_) if ttl.is_none() => ttl = Some(seconds(word)?),
            Err(_) => break,
        }
    }
    Err("expected a record type, such as A")
}

/// Resolves a name. An escape remains if its character cannot be in a name at Cloudflare.
pub(super) fn absolute(word: &str, origin: &str) -> Result<String, &'static str> {
    let (mut name, mut symbols) = (String::new(), Symbols::new(unquoted(word).chars()));
    for symbol in &mut symbols {
        match symbol {
            Symbol::Char(c) => name.push(c),
            Symbol::SimpleEscape(byte) | Symbol::DecimalEscape(byte) => {
                match byte.is_ascii_graphic() && !br".\@".contains(&byte) {
                    true => name.push(byte.into()),
                    false => name.push_str(&format!("\\{byte:03}")),
                }
            }
        }
    }
    symbols.ok().or(Err("a name has an invalid escape"))?;
    let name = match name.strip_suffix('.') {
        _ if name == "@" => origin.to_owned(),
        _ if name.contains("..") => return Err("a name has two dots in a row"),
        Some(full) if !full.is_empty() => full.to_owned(),
        None if origin != "." => format!("{name}.{origin}"),
        _ => name,
    };
    if name.len() > NAME_BYTES_MAX { Err("a name is too long") } else { Ok(name) }
}

/// Converts a time such as `1h30m`. A TTL that needs all 32 bits means 0 (RFC 2181, 8).
fn seconds(word: &str) -> Result<u32, &'static str> {
    let add = |sum: u32, part: &str| {
        let with_unit = UNITS.iter().find_map(|(name, unit)| Some((part.strip_suffix(*name)?, *unit)));
        let (number, unit) = with_unit.unwrap_or((part, 1));
        sum.checked_add(number.parse::<u32>().ok()?.checked_mul(unit)?)
    };
    let sum = word.to_ascii_lowercase().split_inclusive(|c: char| !c.is_ascii_digit()).try_fold(0, add);
    sum.map(|sum| if i32::try_from(sum).is_ok() { sum } else { 0 }).ok_or("expected a TTL, such as 300 or 1h")
}

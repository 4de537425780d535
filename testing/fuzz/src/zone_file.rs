//! Fuzzes the BIND zone file loader of `kflare export`, and the search for the ownership records of other tools that
//! follows it. It must return either one printable error, or distinct records that fit the zone.
//!
//! Lines of `%%` divide the input into the files `0.zone`, `1.zone` and so on, which may include each other.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cli::commands::export::records_of;
use kinds::hooks::domain_name;
use serde_json::Value;

use crate::exchange::{BETWEEN, split};
use crate::wording::is_fit;

const ZONE: &str = "example.com";
/// The longest error. It quotes 150 characters, and an escape takes up to 8 for each.
const ERROR_CHARACTERS: usize = 1_500;
/// The most digits in the end of a `$GENERATE` range. Thousands of records would take so long that they count as a hang.
const RANGE_DIGITS_MAX: usize = 2;

pub(crate) fn run(input: &[u8]) {
    let text = String::from_utf8_lossy(input);
    if generates_many(&text) {
        return;
    }
    if let files @ [_, _, ..] = &split(input, BETWEEN)[..] {
        return check_includes(files);
    }
    let records_of = |text: &str, zone| records_of(Path::new(""), text, zone);
    let loaded = records_of(&text, Some(ZONE));
    check_result(&loaded);
    // A backslash can escape a line break, which is then data.
    if !text.contains(['\r', '\\']) {
        assert_eq!(records_of(&text.replace('\n', "\r\n"), Some(ZONE)), loaded, "with Windows line endings");
    }
    if let Err(error) = records_of(&text, None) {
        is_fit(&error, ERROR_CHARACTERS);
    }
}

fn check_result(loaded: &Result<Vec<Value>, String>) {
    match loaded {
        Ok(records) => fit_zone(records),
        Err(error) => is_fit(error, ERROR_CHARACTERS),
    }
}

/// `$INCLUDE` must not read a file outside the zone file's directory.
fn check_includes(files: &[&[u8]]) {
    let name = format!("kflare-fuzz-{}-{:?}", std::process::id(), std::thread::current().id());
    let outer = std::env::temp_dir().join(name);
    let (inner, secret) = (outer.join("zone"), format!("secret-of-{}", std::process::id()));
    fs::create_dir_all(&inner).expect("a directory");
    fs::write(outer.join("outside.zone"), format!("outside TXT {secret}\n")).expect("a file");
    for (number, content) in files.iter().enumerate() {
        fs::write(inner.join(format!("{number}.zone")), content).expect("a file");
    }
    let loaded = records_of(&inner.join("0.zone"), &String::from_utf8_lossy(files[0]), Some(ZONE));
    fs::remove_dir_all(outer).expect("the directory");
    check_result(&loaded);
    assert!(!format!("{loaded:?}").contains(&secret), "{loaded:?}");
}

fn generates_many(text: &str) -> bool {
    let digits = |end: &str| end.trim_start_matches('+').bytes().take_while(u8::is_ascii_digit).count();
    text.to_ascii_uppercase().contains("$GENERATE")
        && text.split('-').skip(1).any(|end| digits(end) > RANGE_DIGITS_MAX)
}

fn fit_zone(records: &[Value]) {
    let mut ids = BTreeSet::new();
    for record in records {
        let name = domain_name::canonical(record["name"].as_str().expect("a name"));
        assert!(name == ZONE || name.ends_with(&format!(".{ZONE}")), "{record} is outside the zone");
        assert!(matches!(record["ttl"].as_u64(), Some(1 | 60..=86_400)), "{record} has an invalid TTL");
        assert!(ids.insert(record["id"].to_string()), "{record} is a duplicate");
    }
}

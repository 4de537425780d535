//! Tests that a zone file gives the records and TTLs that `named-checkzone -D` of BIND 9.18 prints for it.

use std::fs;

use super::*;
use crate::export::zone_file::read;

/// The lines of a file, and its records, each separated by `|`.
const CASES: &str = r#"
@ SOA n h 1 2 3 4 700|a TXT x|b 500 TXT x|c TXT x => a 700 TXT x|b 500 TXT x|c 700 TXT x
@ 900 SOA n h 1 2 3 4 700|a TXT x|b 500 TXT x|b 600 TXT y|c TXT x => a 900 TXT x|b 500 TXT x|b 500 TXT y|c 500 TXT x
a 300 TXT x|b 1H30m TXT x|a 600 TXT y => a 600 TXT x|b 5400 TXT x|a 600 TXT y
s 600 NS n.s|n.s A 192.0.2.1|s 300 NS m => s 600 NS n.s|n.s 600 A 192.0.2.1|s 600 NS m
a 600 TXT x|$GENERATE 2-2 a 300 TXT $ => a 600 TXT x|a 600 TXT 2
$TTL 99|a IN 300 TYPE1 192.0.2.1|(b CLASS1 ; c|a ( \# 4 C0 000203 )) => a 300 A 192.0.2.1|b 99 A 192.0.2.3
a 99 TYPE15 \# 7 000a 0161 0162 00|b CAA \# 10 00056973737565612e62|c TXT \# 4 03612063 => a 99 MX a.b|b 99 CAA 0 issue a.b|c 99 TXT a c
a 99 TYPE65 \# 14 0001 00 0001 0003 026832 0002 0000 => a 99 HTTPS 1 . alpn="h2" no-default-alpn
a 99 LOC \# 16 0012161389172dd070be15f000988d20 => a 99 LOC 42 21 54 N 71 6 18 W -24 1 10000 10
a 99 LOC 52 1 N 4 E 10m 25m => a 99 LOC 52 1 0 N 4 0 0 E 10 20 10000 10
a 99 CERT PGP 0 RSASHA256 YWJj ZGVm => a 99 CERT 3 0 8 YWJjZGVm
a 99 NAPTR 1 2 U E2U+sip "!(.*)!\\1!" . => a 99 NAPTR 1 2 "U" "E2U+sip" "!(.*)!\\1!" .
\065b 99 CNAME \097.b.|a\052b TXT a\;\059|"q" TXT k="v w" => ab 99 CNAME a.b|a4b 99 TXT a;;|q 99 TXT k=v w
IN 99 TXT x|$ORIGIN sub| TXT y|@ CNAME @|$origin .|b.example.com CNAME c.d => in 99 TXT x|in 99 TXT y|sub 99 CNAME sub|b 99 CNAME c.d
$GENERATE 10-13/2 ${-9,3}-${0,2,x}-${0,0,o} 99 IN MX "10 m${1}" => 001-0a-12 99 MX m11|003-0c-14 99 MX m13
$GENERATE 26-26 ${0,5,n} 99 TXT "\"a$$b\$ $\"" => a.1.0 99 TXT a$b$ 26
"#;

fn records(inventory: &Inventory) -> String {
    let record = |object: &crate::export::object::Object| {
        let title = inventory.title(object).replace(".example.com", "");
        let words = Vec::from_iter(title.splitn(3, ' '));
        format!("{} {} {} {}", words[1], object.wire["ttl"], words[0], words[2])
    };
    Vec::from_iter(inventory.objects.iter().filter(|it| it.is_exportable()).map(record)).join("|")
}

#[test]
fn records_and_ttls_are_those_of_bind() {
    for case in CASES.trim().lines() {
        let (file, expected) = case.split_once(" => ").unwrap();
        assert_eq!(
            records(&read("a", &file.replace('|', "\n"), Some("example.com")).unwrap()),
            expected,
            "{file}"
        );
    }
}

#[test]
fn a_file_includes_only_files_of_its_own_directory() {
    let outer = std::env::temp_dir().join(format!("kflare-include-{}", std::process::id()));
    fs::create_dir_all(outer.join("zone")).unwrap();
    let files = [
        ("zone/main", "$INCLUDE main"),
        ("zone/more", "$TTL 444\nb TXT x\nb HINFO a b"),
        ("other", "o TXT x"),
    ];
    files.iter().for_each(|(name, text)| fs::write(outer.join(name), text).unwrap());
    let read = |text| read(outer.join("zone/main"), text, Some("example.com"));
    let inventory = read("a 99 TXT x\n$INCLUDE \"more\" sub\n MX 1 m\nc HINFO a b").unwrap();
    assert_eq!(records(&inventory), "a 99 TXT x|b.sub 444 TXT x|a 444 MX m");
    let summary = Output::of(inventory, &arguments("")).summary;
    assert!(summary.contains("(line 3 of more)") && summary.contains("(line 4)"), "{summary}");
    assert!(read("$INCLUDE ../other").unwrap_err().to_string().contains("not a file in or below"));
    assert!(read("$INCLUDE main").unwrap_err().to_string().contains("no file includes itself"));
    fs::remove_dir_all(outer).unwrap();
}

//! Tests the conversion of zone files.

use expect_test::expect;

use super::*;
use crate::export::zone_file::read;

/// The name and the spec of each resource, followed by the summary.
fn converted(text: &str) -> String {
    let output = Output::of(read("a.zone", text, None).unwrap(), &arguments(""));
    let line = |mut object: Value| {
        assert_eq!(
            object["metadata"]["annotations"],
            json!({kinds::names::ADOPTION_POLICY: "adopt-or-create"})
        );
        assert_eq!(
            object["spec"].as_object_mut().unwrap().remove("zoneRef"),
            Some(json!({"name": "example-com"}))
        );
        format!("{} {}\n", object["metadata"]["name"].as_str().unwrap(), object["spec"])
    };
    output.objects().into_iter().map(line).collect::<String>() + &output.summary
}

const BIND: &str = r#"$ORIGIN example.com.
$TTL 1h ; one hour
@  IN  SOA ns1 hostmaster (
        2025010101 ; serial
        1d 2h 4w 1h )
   IN  NS  ns1.example.net.
   2d  MX  10 mail
       mx  20 mail.example.net.
       TXT ( "v=DKIM1; k=rsa; "
             "p=abc" )
       CAA 0 issue "ca.example.net"
www    300 IN CNAME @
bücher IN 5m A 192.0.2.1
_sip._tcp SRV 1 2 5060 sip
geo    LOC 51 30 12.3 N 0 7 39.5 W -2.5m 10m 10m 2m
_ftp._tcp URI 10 1 "ftp://example.net/"
spf    TXT v=spf1\032-all
old    SPF "v=spf1 -all"
www.example.com A 192.0.2.2
other.example.net. A 192.0.2.3
$ORIGIN sub
*      10 AAAA 2001:DB8::1
*      AAAA 2001:db8::1
@      HTTPS 1 cdn alpn="h3,h2"
       TXT "grüße \"x\""
"#;

#[test]
fn a_bind_file_becomes_records() {
    expect![[r#"
        example-com-caa {"data":{"flags":0,"tag":"issue","value":"ca.example.net"},"name":"@","ttl":3600,"type":"CAA"}
        example-com-ftp-tcp-uri {"data":{"target":"ftp://example.net/","weight":1},"name":"_ftp._tcp","priority":10,"ttl":3600,"type":"URI"}
        example-com-geo-loc {"data":{"altitude":-2.5,"lat_degrees":51,"lat_direction":"N","lat_minutes":30,"lat_seconds":12.3,"long_degrees":0,"long_direction":"W","long_minutes":7,"long_seconds":39.5,"precision_horz":10,"precision_vert":2,"size":10},"name":"geo","ttl":3600,"type":"LOC"}
        example-com-mx {"content":"mail.example.com","name":"@","priority":10,"ttl":86400,"type":"MX"}
        example-com-mx-mail-example-net {"content":"mail.example.net","name":"@","priority":20,"ttl":86400,"type":"MX"}
        example-com-sip-tcp-srv {"data":{"port":5060,"priority":1,"target":"sip.example.com","weight":2},"name":"_sip._tcp","ttl":3600,"type":"SRV"}
        example-com-spf-txt {"content":"v=spf1 -all","name":"spf","ttl":3600,"type":"TXT"}
        example-com-sub-https {"data":{"priority":1,"target":"cdn.sub.example.com","value":"alpn=\"h3,h2\""},"name":"sub","ttl":3600,"type":"HTTPS"}
        example-com-sub-txt {"content":"grüße \"x\"","name":"sub","ttl":3600,"type":"TXT"}
        example-com-txt {"content":"v=DKIM1; k=rsa; p=abc","name":"@","ttl":3600,"type":"TXT"}
        example-com-wildcard-sub-aaaa {"content":"2001:db8::1","name":"*.sub","ttl":60,"type":"AAAA"}
        example-com-www-cname {"content":"example.com","name":"www","ttl":300,"type":"CNAME"}
        example-com-xn-bcher-kva-a {"content":"192.0.2.1","name":"xn--bcher-kva","ttl":300,"type":"A"}
        Exported 13 resources:
             13  DNSRecord

        Skipped:
          DNSRecord SOA example.com ns1 hostmaster 2025010101 1d 2h 4w 1h (line 3): Cloudflare maintains this record itself
          DNSRecord NS example.com ns1.example.net (line 6): Cloudflare assigns the zone's name servers
          DNSRecord SPF old.example.com "v=spf1 -all" (line 18): the type SPF is obsolete; make sure that a TXT record has this content
          DNSRecord A www.example.com.example.com 192.0.2.2 (line 19): its name has the zone twice; end the name in the file with a dot
          DNSRecord A other.example.net 192.0.2.3 (line 20): its name is outside example.com
          DNSRecord AAAA *.sub.example.com 2001:db8::1 (line 23): it repeats line 22

        Note: records of one name and type share a TTL, as in BIND, which changed it in line 8, line 23.
        Note: the TTL was changed to fit Cloudflare's range of 60 to 86400 seconds in line 7, line 8, line 22, line 23.
        Note: the name in line 13 was converted to punycode.
        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(BIND));
    assert_eq!(converted(BIND.replace('\n', "\r\n").trim_end()), converted(BIND));
}

#[test]
fn the_comments_of_cloudflares_export_are_read() {
    let text = ";; Domain:     example.com.\n\
        example.com\t3600\tIN\tSOA\ta.ns.cloudflare.com. dns.cloudflare.com. 1 10000 2400 604800 3600\n\
        a.example.com.\t1\tIN\tA\t192.0.2.1 ; cf_tags=cf-proxied:true\n\
        b.example.com.\t60\tIN\tA\t192.0.2.1 ; it's \"the\" (old) one; cf_tags=team:web,note:\"a,\\\"b\\\"\",cf-proxied:false\n\
        c.example.com.\t1\tIN\tCNAME\ta.example.net. ; cf_tags=cf-flatten-cname,cf-proxied:false\n";
    expect![[r#"
        example-com-a-a {"content":"192.0.2.1","name":"a","proxied":true,"type":"A"}
        example-com-b-a {"comment":"it's \"the\" (old) one;","content":"192.0.2.1","name":"b","tags":["note:a,\"b\"","team:web"],"ttl":60,"type":"A"}
        example-com-c-cname {"content":"a.example.net","name":"c","settings":{"flattenCname":true},"type":"CNAME"}
        Exported 3 resources:
              3  DNSRecord

        Skipped:
          DNSRecord SOA example.com a.ns.cloudflare.com. dns.cloudflare.com. 1 10000 2400 604800 3600 (line 2): Cloudflare maintains this record itself

        Note: the CNAME flattening in line 5 needs a paid plan.
        Note: the tags in line 4 need a paid plan.
        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(text));
}

#[test]
fn the_habits_of_other_providers_are_understood() {
    let text = "$ORIGIN example.com.\r\\052.dev 300 IN A 192.0.2.1\r@ 600 IN A Parked\r\
        _sip._tcp.@ 3600 IN SRV 0 0 443 sip.example.net.\r@ 60 AWS ALIAS A lb.example.net. Z1 false\r";
    expect![[r#"
        example-com-sip-tcp-srv {"data":{"port":443,"priority":0,"target":"sip.example.net","weight":0},"name":"_sip._tcp","ttl":3600,"type":"SRV"}
        example-com-wildcard-dev-a {"content":"192.0.2.1","name":"*.dev","ttl":300,"type":"A"}
        Exported 2 resources:
              2  DNSRecord

        Skipped:
          DNSRecord A example.com Parked (line 3): its manifest would be invalid: spec.content: is not an IPv4 address; write all four numbers, such as 192.0.2.10 (Cloudflare: 9005)
          DNSRecord AWS example.com ALIAS A lb.example.net. Z1 false (line 5): it is an alias; replace it with a CNAME, which Cloudflare also allows at the apex

        Note: \052 in line 2 was read as *, as Route 53 means it; BIND reads the digit 4.
        Note: the final .@ in line 4 was read as the origin, as GoDaddy means it.
        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(text));
}

#[test]
fn a_line_that_probably_means_something_else_is_named() {
    let text = r#"$ORIGIN example.com
@ 300 MX 10 mx.example.net
@ MX 20 mail.example.com
@ MX 30 mail.eu
@ MX 40 mail.eu
mail.eu A 192.0.2.1
app A 192.0.2.1 ; AWS routing="FAILOVER" failover="PRIMARY" identifier="live"
app A 192.0.2.2 ; AWS routing="WEIGHTED" weight=0 identifier="retired"
spf TXT v=spf1 mx -all
key TXT v=DKIM1; p=abc
list TXT "txtvers=1" "path=/"
a\.b TXT x
"#;
    expect![[r#"
        example-com-key-txt {"comment":"p=abc","content":"v=DKIM1","name":"key","ttl":300,"type":"TXT"}
        example-com-list-txt {"content":"\"txtvers=1\" \"path=/\"","name":"list","ttl":300,"type":"TXT"}
        example-com-mail-eu-a {"content":"192.0.2.1","name":"mail.eu","ttl":300,"type":"A"}
        example-com-mx {"content":"mx.example.net.example.com","name":"@","priority":10,"ttl":300,"type":"MX"}
        example-com-mx-mail-eu-example-com {"content":"mail.eu.example.com","name":"@","priority":30,"ttl":300,"type":"MX"}
        example-com-mx-mail-example-com-example-com {"content":"mail.example.com.example.com","name":"@","priority":20,"ttl":300,"type":"MX"}
        example-com-spf-txt {"content":"v=spf1mx-all","name":"spf","ttl":300,"type":"TXT"}
        Exported 7 resources:
              7  DNSRecord

        Skipped:
          DNSRecord MX example.com mail.eu.example.com (line 5): it differs from line 4 only in its priority, and a name can have only one of them
          DNSRecord A app.example.com 192.0.2.1 (line 7): it has a Route 53 routing policy, but Cloudflare would answer with every record; remove the comment from those to keep
          DNSRecord A app.example.com 192.0.2.2 (line 8): it has a Route 53 routing policy, but Cloudflare would answer with every record; remove the comment from those to keep
          DNSRecord TXT a\046b.example.com x (line 12): its name has an escaped character that a DNSRecord cannot hold

        Note: the target in line 2 has no final dot, so it means mx.example.net.example.com; add the dot if it is a full name.
        Note: the target in line 3 has no final dot, so it means mail.example.com.example.com; add the dot if it is a full name.
        Note: the origin in line 1 lacks its final dot, but was read as a full name.
        Note: the text in line 9, line 10 is not in double quotes, so it loses its spaces and ends at a semicolon; put quotes around it.
        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(text));
}

#[test]
fn records_fit_every_plan_or_their_line_is_named() {
    let text = format!(
        "$ORIGIN example.com.\nwww 30 A 192.0.2.1\nold 300 NSAP-PTR host.example.net.\nlong A 192.0.2.1 ; {}\n\
         sub NS ns.example.net.\nsub 1 A 192.0.2.1\n",
        "x".repeat(101)
    );
    expect![[r#"
        example-com-long-a {"comment":"xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx","content":"192.0.2.1","name":"long","ttl":300,"type":"A"}
        example-com-sub-a {"content":"192.0.2.1","name":"sub","type":"A"}
        example-com-sub-ns {"content":"ns.example.net","name":"sub","ttl":300,"type":"NS"}
        example-com-www-a {"content":"192.0.2.1","name":"www","ttl":60,"type":"A"}
        Exported 4 resources:
              4  DNSRecord

        Skipped:
          DNSRecord NSAP-PTR old.example.com host.example.net. (line 3): Cloudflare does not support this record type

        Note: Cloudflare refuses the record in line 6 beside NS records of the same name; remove it.
        Note: the TTL of 1 in line 6 means automatic to Cloudflare, which is 300 seconds.
        Note: the TTL was changed to fit Cloudflare's range of 60 to 86400 seconds in line 2.
        Note: the comment in line 4 was cut to the 100 characters that every plan allows.
        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(&text));
}

#[test]
fn an_error_names_its_line() {
    for (text, expected) in [
        ("a A 192.0.2.1\n\nb A 192.0.2\nc A 192.0.2.1\n", "a.zone:3: invalid zone file entry"),
        ("a A 192.0.2.1\nb MX\nc A 192.0.2.1\n", "a.zone:2: invalid zone file entry"),
        ("a A 192.0.2.1\n$TTL soon\n", "a.zone:2: invalid zone file entry"),
        ("a\n", "a.zone:1: invalid zone file entry"),
        ("a TXT \"open\n", "a.zone:1: a quote is not closed"),
        ("\na TXT ( \"x\"\n", "a.zone:2: a parenthesis is not closed"),
        ("$INCLUDE /etc/passwd\n", "a.zone:1: $INCLUDE is not supported"),
        ("a CH TXT x\n", "a.zone:1: invalid zone file entry (the class"),
        ("a A \\# 4 c00002\n", "a.zone:1: invalid zone file entry (the hexadecimal"),
        ("$GENERATE 1-2 a${0,999} TXT x\n", "a.zone:1: invalid zone file entry (expected $GENERATE"),
        // The size counts before the invalid entries do.
        (&"a\n".repeat(50_001), "a.zone:50001: the zone has more than 50000 records"),
        ("a\n$GENERATE 0-2000000000 a$ TXT x\n", "a.zone:2: the zone has more than 50000 records"),
    ] {
        let error = read("a.zone", text, Some("example.com")).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{text:?}: {error}");
    }
    assert!(
        read("a.zone", "a A 192.0.2.1\n", None)
            .unwrap_err()
            .to_string()
            .ends_with("name its zone with --zone")
    );
}

#[test]
fn the_records_of_the_ownership_registry_are_skipped() {
    let text = ";; Domain:     example.com.\n\
        www.example.com.\t1\tIN\tA\t192.0.2.1\n\
        0.3fa9c1._kflare.example.com.\t60\tIN\tTXT\t\"entries\"\n\
        _KFLARE.example.com.\t60\tIN\tA\t192.0.2.2\n";
    let converted = converted(text);
    assert!(
        converted.starts_with("example-com-www-a ") && converted.contains("Exported 1 resource"),
        "{converted}"
    );
    assert!(converted.contains("reserved for kflare's ownership registry"), "{converted}");
}

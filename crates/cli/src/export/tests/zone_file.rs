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
        example-com-mx-mail-example-net {"content":"mail.example.net","name":"@","priority":20,"ttl":3600,"type":"MX"}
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

        Note: the TTL was changed to fit Cloudflare's range of 60 to 86400 seconds in line 7, line 22.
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

        Note: the records need a Zone named example-com for example.com in their namespace.

        Next, check what applying would do: kflare plan -f FILE
    "#]].assert_eq(&converted(text));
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

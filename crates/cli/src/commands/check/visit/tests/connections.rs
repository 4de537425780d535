//! Tests the real client against a mock resolver, and a TLS server on loopback to which every address leads.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use hyper_util::client::proxy::matcher::Matcher;
use operator::cloudflare::transport::TransportError;
use rcgen::{CertificateParams, KeyPair};
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

use super::*;
use crate::commands::check::visit::resolver::{Resolver, Unresolved, usable};

/// A fatal alert `handshake_failure`, as Cloudflare sends for a host without a certificate.
const HANDSHAKE_FAILURE: [u8; 7] = [21, 3, 3, 0, 2, 2, 40];

/// The body never comes, so a client that read it would wait in vain.
const HEAD: &str = "HTTP/1.1 200 OK\r\ncf-ray: 8c1-FRA\r\ncontent-length: 1000\r\n\r\n";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Server {
    Valid,
    Expired,
    OfOtherHost,
    Untrusted,
    RefusesHandshake,
    HangsUp,
}

#[derive(Clone, Copy, Debug)]
enum Dns {
    Has(&'static str),
    Code(u16),
    /// A captive portal answers.
    Html,
    Unreachable,
}

const PUBLIC: Dns = Dns::Has("203.0.113.1");

fn resolver(dns: Dns, server: SocketAddr) -> Resolver {
    let answer = move |request: Request<Bytes>| async move {
        assert_eq!(request.headers()["accept"], "application/dns-json");
        let record_type = request.uri().query().unwrap().strip_prefix("name=a.example.com&type=").unwrap();
        let body = match dns {
            Dns::Has(address) if address.contains(':') == (record_type == "AAAA") => {
                json!({"Status": 0, "Answer": [{"type": 5, "data": "alias.example.com."}, {"data": address}]})
            }
            Dns::Has(_) => json!({"Status": 0}),
            Dns::Code(code) => json!({"Status": code}),
            Dns::Html => json!("<html>"),
            Dns::Unreachable => return Err(TransportError::new(cf_api::error::TransportFailure::Connect)),
        };
        Ok(Response::new(Bytes::from(body.to_string())))
    };
    Resolver {
        transport: BoxCloneSyncService::new(tower::service_fn(answer)),
        socket: Arc::new(move |_| server),
    }
}

/// A client for the real edge that can reach nothing.
pub(super) fn without_resolver() -> Client {
    drop(operator::tls::provider().install_default());
    let resolver = resolver(Dns::Unreachable, (Ipv4Addr::LOCALHOST, 0).into());
    Client::of_cloudflare(
        operator::cloudflare::transport::client_builder,
        resolver,
        Matcher::builder().build_lossy(),
    )
    .unwrap()
}

fn certificate(server: Server) -> (CertificateDer<'static>, PrivateKeyDer<'static>) {
    let name = if server == Server::OfOtherHost { "b.example.com" } else { "a.example.com" };
    let (mut params, key) =
        (CertificateParams::new([name.to_owned()]).unwrap(), KeyPair::generate().unwrap());
    if server == Server::Expired {
        params.not_after = rcgen::date_time_ymd(2020, 1, 1);
    }
    (params.self_signed(&key).unwrap().der().clone(), key.serialize_der().try_into().unwrap())
}

async fn read_head(stream: impl tokio::io::AsyncRead + Unpin) -> String {
    let (mut lines, mut head) = (BufReader::new(stream).lines(), String::new());
    while let Ok(Some(line)) = lines.next_line().await
        && !line.is_empty()
    {
        head += &format!("{line}\n");
    }
    head
}

/// Answers one connection, and logs what it has received.
async fn serve(mut stream: TcpStream, server: Server, config: ServerConfig, log: &Mutex<String>) {
    match server {
        Server::HangsUp => return,
        Server::RefusesHandshake => stream.write_all(&HANDSHAKE_FAILURE).await.unwrap(),
        _ => {
            let Ok(mut tls) = tokio_rustls::TlsAcceptor::from(Arc::new(config)).accept(&mut stream).await
            else {
                return;
            };
            let head = read_head(&mut tls).await;
            log.lock().unwrap().push_str(&head);
            tls.write_all(HEAD.as_bytes()).await.unwrap();
            tls.flush().await.unwrap();
        }
    }
    std::future::pending().await
}

/// Visits the server, and returns the result and what the server has received. With `is_proxy`, it first acts as a proxy.
fn visit(dns: Dns, server: Server, is_proxy: bool) -> (Verdict, String, String) {
    let provider = Arc::new(operator::tls::provider());
    let (own, key) = certificate(server);
    let mut roots = RootCertStore::empty();
    if server != Server::Untrusted {
        roots.add(own.clone()).unwrap();
    }
    let trust =
        ClientConfig::builder_with_provider(Arc::clone(&provider)).with_safe_default_protocol_versions();
    let trust = trust.unwrap().with_root_certificates(roots).with_no_client_auth();
    let config = ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions().unwrap();
    let config = config.with_no_client_auth().with_single_cert(vec![own], key).unwrap();
    let log = Mutex::new(String::new());
    let (verdict, text) = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        // A proxy that is given replaces those of the environment.
        let proxy = format!("http://{address}");
        let builder = || {
            let builder = reqwest::Client::builder().tls_backend_preconfigured(trust.clone());
            Ok(builder.proxy(reqwest::Proxy::all(&proxy).unwrap()))
        };
        let proxies = if is_proxy { Matcher::builder().https(&proxy) } else { Matcher::builder() };
        let client = Client::of_cloudflare(builder, resolver(dns, address), proxies.build_lossy()).unwrap();
        let serving = async {
            let (mut stream, _) = listener.accept().await.unwrap();
            log.lock().unwrap().push_str("connected\n");
            if is_proxy {
                let head = read_head(&mut stream).await;
                log.lock().unwrap().push_str(&head);
                stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await.unwrap();
            }
            serve(stream, server, config, &log).await;
            std::future::pending().await
        };
        let url = root();
        tokio::select! {
            result = answers::visit(&client, &url, |_| Promise::Public, |_| false) => result,
            never = serving => never,
        }
    });
    (verdict, text, log.into_inner().unwrap())
}

#[test]
fn a_faulty_certificate_fails_unless_it_may_be_an_interceptors() {
    for (server, expected, said) in [
        (Server::Valid, Passed, "the request gets in (200, cf-ray 8c1-FRA)"),
        (Server::RefusesHandshake, Failed, "handshake is refused"),
        (Server::Expired, Failed, "has expired"),
        (Server::OfOtherHost, Failed, "for another host"),
        (Server::Untrusted, Skipped, "issuer is not trusted"),
        (Server::HangsUp, Skipped, "does not reach the host"),
    ] {
        let (verdict, text, _) = visit(PUBLIC, server, false);
        assert!(verdict == expected && text.contains(said), "{server:?}: {verdict:?} {text}");
    }
}

#[test]
fn only_a_name_with_a_public_address_gets_a_connection() {
    for (dns, expected) in [
        (Dns::Has("2001:db8::1"), Passed),
        (Dns::Code(3), Failed),
        (Dns::Code(0), Failed),
        (Dns::Code(2), Skipped),
        (Dns::Has("10.0.0.1"), Skipped),
        (Dns::Html, Skipped),
        (Dns::Unreachable, Skipped),
    ] {
        let (verdict, text, received) = visit(dns, Server::Valid, false);
        assert_eq!((verdict, !received.is_empty()), (expected, expected == Passed), "{dns:?}: {text}");
    }
}

#[test]
fn a_proxy_resolves_the_name_itself() {
    let (verdict, text, received) = visit(Dns::Unreachable, Server::Valid, true);
    assert_eq!(verdict, Passed, "{text}");
    assert!(
        received.contains("CONNECT a.example.com:443 ") && received.contains("GET / HTTP/1.1"),
        "{received}"
    );
    assert!(received.contains("user-agent: kflare/"), "{received}");
}

#[test]
fn no_address_of_a_private_network_is_used() {
    let parse = |all: &str| Vec::from_iter(all.split(' ').map(|address| address.parse::<IpAddr>().unwrap()));
    let private = "0.0.0.0 10.0.0.1 100.64.0.1 127.0.0.1 169.254.0.1 172.16.0.1 192.168.0.1 224.0.0.1 255.255.255.255 \
                   :: ::1 ::ffff:10.0.0.1 64:ff9b::a00:1 fd00::1 fe80::1 ff02::1";
    assert_eq!(usable(parse(private)), Err(Unresolved::Private));
    assert_eq!(
        usable(parse(&format!("{private} 203.0.113.1 2001:db8::1"))),
        Ok(parse("203.0.113.1 2001:db8::1"))
    );
}

//! Tests of the HTTPS server and its certificate, over in-memory connections.

use std::path::PathBuf;
use std::sync::Arc;
use std::{fs, io};

use axum::serve::Listener;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rustls::pki_types::CertificateDer;
use rustls::{ClientConfig, RootCertStore};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWriteExt, DuplexStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use super::{Log, METRICS, metrics};
use crate::health::{Certificate, serve_https};
use crate::limits::metrics_endpoint::{
    CERTIFICATE_RELOAD_INTERVAL, CONNECTIONS_MAX, HANDSHAKE_TIMEOUT, REQUEST_HEAD_MAX, REQUEST_TIMEOUT,
};
use crate::telemetry::error_chain::ErrorChain;

const REQUEST: &[u8] = b"GET /metrics HTTP/1.1\r\nhost: localhost\r\n\r\n";

/// A certificate for localhost and its key.
struct Pair {
    der: CertificateDer<'static>,
    certificate: String,
    key: String,
}

impl Pair {
    fn new() -> Self {
        let pem = |label: &str, der: &[u8]| {
            format!("-----BEGIN {label}-----\n{}\n-----END {label}-----\n", STANDARD.encode(der))
        };
        let pair = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
        Self {
            der: pair.cert.der().clone(),
            certificate: pem("CERTIFICATE", pair.cert.der()),
            key: pem("PRIVATE KEY", &pair.signing_key.serialize_der()),
        }
    }
}

/// A temporary directory for `tls.crt` and `tls.key`.
struct Directory(PathBuf);

impl Directory {
    fn new(test: &str) -> Self {
        let path = std::env::temp_dir().join(format!("kflare-{}-https-{test}", std::process::id()));
        fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    fn write(&self, certificate: &str, key: &str) {
        fs::write(self.0.join("tls.crt"), certificate).unwrap();
        fs::write(self.0.join("tls.key"), key).unwrap();
    }
}

impl Drop for Directory {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

struct Incoming(mpsc::Receiver<DuplexStream>);

impl Listener for Incoming {
    type Io = DuplexStream;
    type Addr = ();

    async fn accept(&mut self) -> (DuplexStream, ()) {
        (self.0.recv().await.unwrap(), ())
    }

    fn local_addr(&self) -> io::Result<()> {
        Ok(())
    }
}

struct Server {
    _task: JoinSet<()>,
    connections: mpsc::Sender<DuplexStream>,
    directory: Directory,
}

impl Server {
    fn start(test: &str, pair: &Pair) -> Self {
        let directory = Directory::new(test);
        directory.write(&pair.certificate, &pair.key);
        let certificate = Certificate::load(&directory.0).unwrap();
        let (connections, incoming) = mpsc::channel(1);
        let mut task = JoinSet::new();
        task.spawn(serve_https(Incoming(incoming), certificate, metrics(), std::future::pending()));
        Self { _task: task, connections, directory }
    }

    async fn connect(&self) -> DuplexStream {
        let (client, server) = tokio::io::duplex(4 * REQUEST_HEAD_MAX);
        self.connections.send(server).await.unwrap();
        client
    }

    async fn handshake(&self, trusted: &Pair) -> io::Result<TlsStream<DuplexStream>> {
        let mut roots = RootCertStore::empty();
        roots.add(trusted.der.clone()).unwrap();
        let config = ClientConfig::builder_with_provider(Arc::new(crate::tls::provider()))
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_root_certificates(roots)
            .with_no_client_auth();
        let connector = TlsConnector::from(Arc::new(config));
        connector.connect("localhost".try_into().unwrap(), self.connect().await).await
    }

    /// Whether a client that trusts only this certificate gets the metrics.
    async fn serves(&self, trusted: &Pair) -> bool {
        let Ok(mut stream) = self.handshake(trusted).await else { return false };
        stream.write_all(REQUEST).await.unwrap();
        until_closed(stream).await.ends_with(METRICS)
    }
}

async fn until_closed(mut stream: impl AsyncRead + Unpin) -> String {
    let mut bytes = Vec::new();
    // A connection that the server drops ends with an error.
    let _ = stream.read_to_end(&mut bytes).await;
    String::from_utf8(bytes).unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_new_pair_is_served_and_a_bad_one_keeps_the_previous() {
    let (log, _guard) = Log::capture();
    let (old, new) = (Pair::new(), Pair::new());
    let server = Server::start("reload", &old);
    assert!(server.serves(&old).await && !server.serves(&new).await);

    server.directory.write(&new.certificate, &old.key);
    sleep(3 * CERTIFICATE_RELOAD_INTERVAL).await;
    assert!(server.serves(&old).await);
    assert_eq!(log.text().matches("WARN cannot reload").count(), 1, "{}", log.text());

    server.directory.write(&new.certificate, &new.key);
    sleep(3 * CERTIFICATE_RELOAD_INTERVAL).await;
    assert!(server.serves(&new).await && !server.serves(&old).await);
    assert_eq!(log.text().matches("reloaded the metrics certificate").count(), 1, "{}", log.text());
}

#[test]
fn a_bad_pair_is_described_without_quoting_it() {
    let directory = Directory::new("bad");
    let error = || ErrorChain(&Certificate::load(&directory.0).err().unwrap()).to_string();
    assert!(error().starts_with("cannot read ") && error().contains("tls.crt"), "{}", error());
    let (pair, other) = (Pair::new(), Pair::new());
    for (certificate, key, expected) in [
        ("", pair.key.as_str(), "tls.crt is not a PEM certificate chain"),
        (&pair.key, &pair.certificate, "tls.crt is not a PEM certificate chain"),
        (&pair.certificate, &pair.key.replace('\n', " "), "tls.key is not an unencrypted PEM private key"),
        (&pair.certificate, &other.key, "tls.key does not match the first certificate in tls.crt"),
    ] {
        directory.write(certificate, key);
        assert_eq!(error(), expected);
    }
}

#[tokio::test(start_paused = true)]
async fn stalled_connections_time_out() {
    let pair = Pair::new();
    let server = Server::start("stalled", &pair);
    let began = Instant::now();
    let silent = server.connect().await;
    let mut unfinished = server.handshake(&pair).await.unwrap();
    unfinished.write_all(b"GET /metrics HTTP/1.1\r\n").await.unwrap();
    until_closed(silent).await;
    assert_eq!(began.elapsed(), HANDSHAKE_TIMEOUT);
    until_closed(unfinished).await;
    assert_eq!(began.elapsed(), REQUEST_TIMEOUT);
}

#[tokio::test(start_paused = true)]
async fn at_the_connection_limit_a_scrape_replaces_the_oldest_connection() {
    let pair = Pair::new();
    let server = Server::start("limit", &pair);
    let began = Instant::now();
    let mut stalled = Vec::new();
    for _ in 0..CONNECTIONS_MAX {
        stalled.push(server.connect().await);
    }
    assert!(server.serves(&pair).await);
    until_closed(&mut stalled[0]).await;
    assert!(began.elapsed().is_zero());
    until_closed(&mut stalled[1]).await;
    assert_eq!(began.elapsed(), HANDSHAKE_TIMEOUT);
}

#[tokio::test(start_paused = true)]
async fn plain_http_and_oversized_headers_are_refused() {
    let pair = Pair::new();
    let server = Server::start("refused", &pair);
    let mut plain = server.connect().await;
    plain.write_all(REQUEST).await.unwrap();
    let response = until_closed(plain).await;
    assert!(response.starts_with("HTTP/1.0 400") && response.contains("HTTPS"), "{response}");

    let mut stream = server.handshake(&pair).await.unwrap();
    let request =
        format!("GET /metrics HTTP/1.1\r\nauthorization: {}\r\n\r\n", "a".repeat(3 * REQUEST_HEAD_MAX));
    stream.write_all(request.as_bytes()).await.unwrap();
    let response = until_closed(stream).await;
    assert!(response.starts_with("HTTP/1.1 431"), "{response}");
}

//! The certificate of the HTTPS metrics endpoint: self-signed, or read from a directory and reloaded when it changes.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};
use tokio_rustls::TlsAcceptor;

use crate::telemetry::error_chain::ErrorChain;

/// The file names in a mounted Secret of type `kubernetes.io/tls`.
const CERTIFICATE_FILE: &str = "tls.crt";
const KEY_FILE: &str = "tls.key";

/// An error while loading or generating a certificate. The PEM parser's errors are left out, since they can quote the
/// private key.
#[derive(Debug, thiserror::Error)]
pub enum CertificateError {
    /// A file is missing or unreadable.
    #[error("cannot read {}", path.display())]
    Read {
        /// The file.
        path: PathBuf,
        /// The operating system's error.
        source: std::io::Error,
    },
    /// The certificate file is empty or malformed.
    #[error("{CERTIFICATE_FILE} is not a PEM certificate chain")]
    Certificate,
    /// The key file is empty, malformed or encrypted.
    #[error("{KEY_FILE} is not an unencrypted PEM private key")]
    Key,
    /// The key belongs to another certificate.
    #[error("{KEY_FILE} does not match the first certificate in {CERTIFICATE_FILE}")]
    Mismatch,
    /// The certificate is invalid, or the type of the key is not supported.
    #[error("cannot use the certificate and key")]
    Unusable(#[source] rustls::Error),
    /// No self-signed certificate could be generated.
    #[error("cannot generate a self-signed certificate")]
    Generate(#[source] rcgen::Error),
}

/// A server certificate with its private key.
pub struct Certificate {
    config: Arc<ServerConfig>,
    /// The directory to reload from. A self-signed certificate has none.
    directory: Option<PathBuf>,
    /// The error of the last reload, so that a lasting problem is logged only once.
    last_error: Option<String>,
    chain: Vec<CertificateDer<'static>>,
}

impl Certificate {
    /// Generates a self-signed certificate for localhost. Its key exists only in memory.
    ///
    /// # Errors
    /// Fails if the system provides no random numbers.
    pub fn self_signed() -> Result<Self, CertificateError> {
        let names = ["localhost", "127.0.0.1"].map(str::to_owned);
        let pair = rcgen::generate_simple_self_signed(names).map_err(CertificateError::Generate)?;
        let key = PrivatePkcs8KeyDer::from(pair.signing_key.serialize_der());
        Self::new(vec![pair.cert.der().clone()], key.into(), None)
    }

    /// Reads `tls.crt` and `tls.key` from `directory`.
    ///
    /// # Errors
    /// Fails if a file cannot be read or parsed, or if the key does not match the certificate.
    pub fn load(directory: &Path) -> Result<Self, CertificateError> {
        let read = |name: &str| {
            let path = directory.join(name);
            std::fs::read(&path).map_err(|source| CertificateError::Read { path, source })
        };
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&read(CERTIFICATE_FILE)?).collect();
        let chain = chain.ok().filter(|chain| !chain.is_empty()).ok_or(CertificateError::Certificate)?;
        let key = PrivateKeyDer::from_pem_slice(&read(KEY_FILE)?).map_err(|_| CertificateError::Key)?;
        Self::new(chain, key, Some(directory.to_owned()))
    }

    fn new(
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
        directory: Option<PathBuf>,
    ) -> Result<Self, CertificateError> {
        let config = ServerConfig::builder_with_provider(Arc::new(crate::tls::provider()))
            .with_safe_default_protocol_versions()
            .and_then(|builder| builder.with_no_client_auth().with_single_cert(chain.clone(), key));
        let mut config = config.map_err(|error| match error {
            rustls::Error::InconsistentKeys(_) => CertificateError::Mismatch,
            other => CertificateError::Unusable(other),
        })?;
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Self { config: Arc::new(config), directory, last_error: None, chain })
    }

    pub(super) fn acceptor(&self) -> TlsAcceptor {
        TlsAcceptor::from(Arc::clone(&self.config))
    }

    /// Reads the files again. If they are unusable, as in the middle of an update, the current certificate stays.
    pub(super) fn reload(&mut self) {
        let Some(directory) = &self.directory else { return };
        match Self::load(directory) {
            Ok(loaded) if loaded.chain == self.chain => self.last_error = None,
            Ok(loaded) => {
                tracing::info!(directory = %directory.display(), "reloaded the metrics certificate");
                *self = loaded;
            }
            Err(error) => {
                let error = ErrorChain(&error).to_string();
                if self.last_error.as_ref() != Some(&error) {
                    tracing::warn!(
                        directory = %directory.display(),
                        error,
                        "cannot reload the metrics certificate; still serving the previous one"
                    );
                }
                self.last_error = Some(error);
            }
        }
    }
}

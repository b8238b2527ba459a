//! Encrypted connections, and which certificates are accepted.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{CryptoProvider, aws_lc_rs, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};
use tokio_postgres::Socket;
use tokio_postgres::tls::{MakeTlsConnect, TlsConnect};
use tokio_postgres_rustls::MakeRustlsConnect;

use super::address::{Roots, TlsMode};
use crate::StoreError;

/// Opens encrypted connections, and notes whether one was encrypted: with `prefer` the server decides.
#[derive(Clone)]
pub(super) struct Tls {
    inner: MakeRustlsConnect,
    encrypted: Arc<AtomicBool>,
}

impl Tls {
    /// Prepares connections with the checks of this mode.
    pub(super) fn new(mode: TlsMode, roots: Option<&Roots>) -> Result<Self, StoreError> {
        let provider = Arc::new(aws_lc_rs::default_provider());
        let trusted = match mode {
            TlsMode::VerifyCa | TlsMode::VerifyFull => Some(TrustedRoots::load(roots)?),
            _ => None,
        };
        let verifier =
            Verifier { trusted, names: mode == TlsMode::VerifyFull, provider: provider.clone() };
        let mut config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .map_err(StoreError::unavailable)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier))
            .with_no_client_auth();
        // Servers require this ALPN name if TLS begins without negotiation (`sslnegotiation=direct`).
        config.alpn_protocols = vec![b"postgresql".to_vec()];
        Ok(Self { inner: MakeRustlsConnect::new(config), encrypted: Arc::default() })
    }

    /// A copy for one connection, with its own flag of whether that connection was encrypted.
    pub(super) fn for_connection(&self) -> Self {
        Self { inner: self.inner.clone(), encrypted: Arc::default() }
    }

    pub(super) fn encrypted(&self) -> bool {
        self.encrypted.load(Ordering::Acquire)
    }
}

impl MakeTlsConnect<Socket> for Tls {
    type Stream = <MakeRustlsConnect as MakeTlsConnect<Socket>>::Stream;
    type TlsConnect = TrackedHandshake<<MakeRustlsConnect as MakeTlsConnect<Socket>>::TlsConnect>;
    type Error = <MakeRustlsConnect as MakeTlsConnect<Socket>>::Error;

    fn make_tls_connect(&mut self, host: &str) -> Result<Self::TlsConnect, Self::Error> {
        let inner = MakeTlsConnect::<Socket>::make_tls_connect(&mut self.inner, host)?;
        Ok(TrackedHandshake { inner, encrypted: Arc::clone(&self.encrypted) })
    }
}

/// A TLS handshake that sets a flag when it begins, which shows that the connection is encrypted.
pub(super) struct TrackedHandshake<T> {
    inner: T,
    encrypted: Arc<AtomicBool>,
}

impl<T: TlsConnect<Socket>> TlsConnect<Socket> for TrackedHandshake<T> {
    type Stream = T::Stream;
    type Error = T::Error;
    type Future = T::Future;

    fn connect(self, stream: Socket) -> Self::Future {
        self.encrypted.store(true, Ordering::Release);
        self.inner.connect(stream)
    }
}

/// The authorities that may sign the certificate of the server.
#[derive(Debug)]
struct TrustedRoots {
    authorities: RootCertStore,
    /// The trusted certificates. A server may present one of these as its own, which is usual if it is self-signed.
    certificates: Vec<CertificateDer<'static>>,
}

impl TrustedRoots {
    fn load(roots: Option<&Roots>) -> Result<Self, StoreError> {
        let certificates = match roots {
            Some(Roots::File(file)) => CertificateDer::pem_file_iter(file)
                .and_then(Iterator::collect::<Result<Vec<_>, _>>)
                .map_err(|fault| {
                    StoreError::unavailable(format!(
                        "the file in `sslrootcert` cannot be read: {fault}"
                    ))
                })?,
            Some(Roots::System) | None => rustls_native_certs::load_native_certs().certs,
        };
        let mut authorities = RootCertStore::empty();
        authorities.add_parsable_certificates(certificates.iter().cloned());
        if authorities.is_empty() {
            return Err(StoreError::unavailable(match roots {
                Some(Roots::File(_)) => "the file in `sslrootcert` contains no certificate",
                _ => {
                    "this machine has no list of trusted authorities: install `ca-certificates`, or name a file in `sslrootcert`"
                }
            }));
        }
        Ok(Self { authorities, certificates })
    }
}

/// Checks the certificate of the server as far as the mode demands it. Signatures of the handshake are always checked.
#[derive(Debug)]
struct Verifier {
    trusted: Option<TrustedRoots>,
    names: bool,
    provider: Arc<CryptoProvider>,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let Some(trusted) = &self.trusted else {
            return Ok(ServerCertVerified::assertion());
        };
        let parsed = ParsedCertificate::try_from(certificate)?;
        let signed = verify_server_cert_signed_by_trust_anchor(
            &parsed,
            &trusted.authorities,
            intermediates,
            now,
            self.provider.signature_verification_algorithms.all,
        );
        let is_itself_trusted =
            || trusted.certificates.iter().any(|known| known.as_ref() == certificate.as_ref());
        match signed {
            Err(Error::InvalidCertificate(
                CertificateError::UnknownIssuer | CertificateError::Other(_),
            )) if is_itself_trusted() => {}
            other => other?,
        }
        if self.names {
            verify_server_name(&parsed, name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let known = &self.provider.signature_verification_algorithms;
        verify_tls12_signature(message, certificate, signature, known)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let known = &self.provider.signature_verification_algorithms;
        verify_tls13_signature(message, certificate, signature, known)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider.signature_verification_algorithms.supported_schemes()
    }
}

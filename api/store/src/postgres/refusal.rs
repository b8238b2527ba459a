//! Why a connection could not be opened, and what to do about it.
//!
//! The texts are for the log and the command line. They never repeat the URL, because it contains the password.

use std::error::Error;
use std::io::ErrorKind;

use rustls::{CertificateError, Error as TlsError};
use tokio_postgres::error::{DbError, SqlState};

pub(super) const UNANSWERED: &str = "network: the server does not answer. Check the host in `database.url`, and firewalls on the way";

/// The driver's text if the server has no encryption.
const UNSUPPORTED: &str = "server does not support TLS";

/// Explains the error, with a hint.
pub(super) fn explain(fault: &tokio_postgres::Error) -> String {
    if let Some(answer) = fault.as_db_error() {
        return answered(answer);
    }
    let causes = causes(fault);
    for cause in &causes {
        if let Some(tls) = tls_error(*cause) {
            return tls_failed(tls);
        }
        if let Some(io) = cause.downcast_ref() {
            return network_failed(io);
        }
    }
    let text = causes.last().map_or_else(|| fault.to_string(), ToString::to_string);
    match text.as_str() {
        UNSUPPORTED => {
            "TLS: the server does not support encryption. Turn it on there (`ssl = on`); \
            use `sslmode=disable` only if nobody else can read the network"
                .to_owned()
        }
        "password missing" => {
            "the password is missing: the server asks for one, and `database.url` has none"
                .to_owned()
        }
        _ => text,
    }
}

/// Whether the server answered that it wants an encrypted connection, or none.
pub(super) fn is_about_encryption(fault: &tokio_postgres::Error) -> bool {
    match fault.code() {
        Some(code) => *code == SqlState::INVALID_AUTHORIZATION_SPECIFICATION,
        None => causes(fault)
            .into_iter()
            .any(|cause| tls_error(cause).is_some() || cause.to_string() == UNSUPPORTED),
    }
}

fn causes(fault: &tokio_postgres::Error) -> Vec<&(dyn Error + 'static)> {
    std::iter::successors(fault.source(), |&cause| cause.source()).collect()
}

/// The driver wraps errors of the handshake in those of the connection.
fn tls_error<'a>(cause: &'a (dyn Error + 'static)) -> Option<&'a TlsError> {
    let inner = cause.downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref);
    cause.downcast_ref().or_else(|| inner?.downcast_ref())
}

fn answered(answer: &DbError) -> String {
    let message = answer.message();
    let code = answer.code();
    let text = if *code == SqlState::INVALID_PASSWORD {
        "the password is wrong, or the role does not exist. Check both in `database.url`"
    } else if *code == SqlState::INVALID_AUTHORIZATION_SPECIFICATION {
        // The server has one code for these reasons, so only its text tells them apart.
        if message.contains("no encryption") {
            "TLS: the server refuses this role, database and address without encryption. Remove `sslmode` from `database.url`, or add a line \
            to its `pg_hba.conf`"
        } else if message.contains("pg_hba.conf") {
            "the server refuses this role, database and address: its `pg_hba.conf` has no line for them"
        } else if message.contains("not permitted to log in") {
            "the role may not log in. As its administrator: ALTER ROLE … LOGIN"
        } else {
            "the role does not exist, or may not log in this way. Check it in `database.url`"
        }
    } else if *code == SqlState::INVALID_CATALOG_NAME {
        "the database does not exist on this server. Create it, or correct its name in `database.url`"
    } else if *code == SqlState::INSUFFICIENT_PRIVILEGE {
        "the role may not connect to this database. As its owner: GRANT CONNECT ON DATABASE … TO …"
    } else if *code == SqlState::TOO_MANY_CONNECTIONS {
        "too many connections: the server has none left for this role. Raise `max_connections` there, or stop other clients"
    } else if *code == SqlState::CANNOT_CONNECT_NOW {
        "the server is starting, stopping or recovering. Try again shortly"
    } else {
        return format!("the server refused the connection: {message} ({})", code.code());
    };
    text.to_owned()
}

fn tls_failed(fault: &TlsError) -> String {
    let why = match fault {
        TlsError::InvalidCertificate(invalid) => match invalid {
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                "the certificate of the server is for another host name. Use that name in `database.url`, or `sslmode=verify-ca`"
            }
            CertificateError::UnknownIssuer | CertificateError::BadSignature => {
                "no trusted authority signed the certificate of the server. Name the file of its authority in `sslrootcert`"
            }
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => {
                "the certificate of the server has expired. Renew it, and check the clock of this machine"
            }
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                "the certificate of the server is not valid yet. Check the clocks of both machines"
            }
            _ => return format!("TLS: the certificate of the server is not accepted: {invalid}"),
        },
        _ => {
            return format!(
                "TLS: the server and this program cannot agree on an encryption: {fault}"
            );
        }
    };
    format!("TLS: {why}")
}

fn network_failed(fault: &std::io::Error) -> String {
    let why = match fault.kind() {
        ErrorKind::ConnectionRefused => {
            "nothing accepts connections at this host and port. Check both in `database.url`, and that the server runs"
        }
        ErrorKind::TimedOut => return UNANSWERED.to_owned(),
        ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset | ErrorKind::BrokenPipe => {
            "the connection was closed at once. Check that this is the port of PostgreSQL"
        }
        ErrorKind::PermissionDenied => {
            "the server does not accept what `target_session_attrs` asks for"
        }
        ErrorKind::NotFound => "there is no socket file of a server in this folder",
        _ => return format!("network: {fault}. Check the host in `database.url`"),
    };
    format!("network: {why}")
}

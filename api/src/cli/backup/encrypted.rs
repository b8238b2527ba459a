//! Backups in the format of `age`: one file with a tar archive of the folder of a backup.

use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use age::{DecryptError, Decryptor, Encryptor, Identity, IdentityFile, Recipient};
use permanence_os::files;
use permanence_service::config::Config;
use permanence_store::private;
use tempfile::TempDir;

use super::tar;
use crate::cli::Failure;

/// Name prefix of the folders with a plain copy.
const PLAIN: &str = "permanence-plain-backup-";

const CUT: &str = "it is cut short or damaged";

/// An encryptor for the public keys in the configuration and those on the command line; `None` if there is no key.
pub(crate) fn encryption(
    config: &Config,
    keys: &[String],
    files: &[PathBuf],
) -> Result<Option<Encryptor>, Failure> {
    let mut recipients = Vec::new();
    for (place, keys) in
        [("`backup.encrypt_to`", &*config.backup.encrypt_to), ("--encrypt-to", keys)]
    {
        for (number, key) in (1_u32..).zip(keys) {
            recipients.push(recipient(key, &format!("recipient {number} of {place}"))?);
        }
    }
    let configured = Some(&config.backup.recipients_file).filter(|it| !it.as_os_str().is_empty());
    for file in configured.into_iter().chain(files) {
        let name = format!("the file of recipients {}", file.display());
        let text =
            fs::read_to_string(file).map_err(|cause| format!("{name} cannot be read: {cause}"))?;
        let before = recipients.len();
        for (number, line) in (1_u32..).zip(text.lines().map(str::trim)) {
            if !line.is_empty() && !line.starts_with('#') {
                recipients.push(recipient(line, &format!("line {number} of {name}"))?);
            }
        }
        if recipients.len() == before {
            return Err(format!("{name} has no recipient").into());
        }
    }
    if recipients.is_empty() {
        return Ok(None);
    }
    let encryptor = Encryptor::with_recipients(recipients.iter().map(Box::as_ref));
    Ok(Some(encryptor.map_err(|cause| format!("the recipients cannot be used together: {cause}"))?))
}

/// The error does not quote the text, because it can be a private key.
#[allow(deprecated, reason = "the `age` of Debian has only keys of this kind")]
fn recipient(text: &str, place: &str) -> Result<Box<dyn Recipient>, String> {
    if let Ok(key) = text.parse::<age::x25519::Recipient>() {
        return Ok(Box::new(key));
    }
    match text.parse::<age::pq::Recipient>() {
        Ok(key) => Ok(Box::new(key)),
        Err(_) => Err(format!(
            "{place} is not a public key of age; it begins with `age1`, and `age-keygen -y FILE` prints it"
        )),
    }
}

/// Writes a folder to a new encrypted file.
pub(super) fn encrypt(folder: &Path, encryptor: Encryptor, to: &Path) -> io::Result<()> {
    let file = private::file().write(true).create_new(true).open(to)?;
    let mut stream = encryptor.wrap_output(file)?;
    tar::pack(folder, &mut stream)?;
    stream.finish()?.sync_all()
}

/// Decrypts a backup with the private keys in the file `identity`.
pub(super) fn decrypt(
    backup: &Path,
    identity: Option<&Path>,
    config: &Config,
) -> Result<PlainCopy, Failure> {
    let unusable = |why: &str| format!("{} cannot be restored: {why}", backup.display());
    let file = File::open(backup).map_err(|cause| unusable(&cause.to_string()))?;
    let decryptor = Decryptor::new_buffered(BufReader::new(file)).map_err(|_| {
        unusable("it is neither the folder of a backup nor a file of age, or its beginning is cut short or damaged")
    })?;
    let identity = identity.ok_or_else(|| {
        unusable("it is encrypted; add --identity and the file with its private key")
    })?;
    let keys = identities(identity)
        .map_err(|cause| format!("--identity: {} cannot be used: {cause}", identity.display()))?;
    let keys = keys.iter().map(|key| -> &dyn Identity { key.as_ref() });
    let mut stream = decryptor.decrypt(keys).map_err(|cause| match cause {
        DecryptError::NoMatchingKeys => {
            unusable(&format!("it was not encrypted for a key in {}", identity.display()))
        }
        _ => unusable(CUT),
    })?;
    let plain = PlainCopy::create(config)?;
    tar::unpack(&mut stream, plain.path()).map_err(|cause| match cause.kind() {
        ErrorKind::UnexpectedEof | ErrorKind::InvalidData => unusable(CUT),
        _ => unusable(&cause.to_string()),
    })?;
    Ok(plain)
}

fn identities(file: &Path) -> Result<Vec<Box<dyn Identity + Send + Sync>>, Failure> {
    Ok(IdentityFile::from_buffer(BufReader::new(File::open(file)?))?.into_identities()?)
}

/// A private folder in `database.scratch` for the plain form of a backup. It is removed with this value, or at a signal.
pub(super) struct PlainCopy {
    folder: TempDir,
    /// Shows other processes that the folder is in use.
    _lock: File,
}

impl PlainCopy {
    /// Also removes the folders of commands that were killed.
    pub(super) fn create(config: &Config) -> Result<Self, Failure> {
        let scratch = config.database.scratch_folder();
        Self::create_in(&scratch).map_err(|cause| {
            format!("{} cannot be used ({cause}); set `database.scratch`", scratch.display()).into()
        })
    }

    fn create_in(scratch: &Path) -> io::Result<Self> {
        permanence_service::data_files::create_folder(scratch)?;
        for entry in scratch.read_dir()?.flatten() {
            if entry.file_name().to_string_lossy().starts_with(PLAIN)
                && files::open_folder(&entry.path()).is_ok_and(|folder| folder.try_lock().is_ok())
            {
                fs::remove_dir_all(entry.path())?;
            }
        }
        let folder = permanence_os::temporary_folder_in(scratch, "plain-backup")?;
        let lock = files::open_folder(folder.path())?;
        // Some network file systems cannot lock a folder. Then no other process removes it either.
        drop(lock.lock());
        remove_at_signal(folder.path().to_owned())?;
        Ok(Self { folder, _lock: lock })
    }

    pub(super) fn path(&self) -> &Path {
        self.folder.path()
    }
}

/// From now on, a signal that would end the process removes the folder first.
fn remove_at_signal(folder: PathBuf) -> io::Result<()> {
    let runtime = crate::cli::runtime()?;
    let stopped = crate::cli::stop_signal(&runtime)?;
    std::thread::Builder::new().spawn(move || {
        runtime.block_on(stopped);
        // The command can add a file meanwhile.
        drop(fs::remove_dir_all(&folder).or_else(|_| fs::remove_dir_all(&folder)));
        drop(writeln!(io::stderr(), "permanence: interrupted"));
        std::process::exit(1);
    })?;
    Ok(())
}

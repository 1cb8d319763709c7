//! Writes output files. A subcommand calls [`check_paths`] before it starts its work, and [`write()`] or [`save`]
//! afterwards.

use super::{CliError, input, print_diagnostic};
use crate::model::{Lang, said};
use same_file::{Handle, is_same_file};
use std::fs::{self, File, Metadata};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf, is_separator};

/// The longest chain of symbolic links that is followed, as on Linux.
const SYMLINK_DEPTH_MAX: usize = 40;

/// Fails if an output file is also an input, is specified twice or cannot be written.
///
/// Each output is an option and its value, if it was given. The input `-` is standard input.
pub(super) fn check_paths(
    inputs: &[impl AsRef<Path>],
    outputs: &[(&str, Option<&Path>)],
    lang: Lang,
) -> Result<(), CliError> {
    let outputs = Vec::from_iter(outputs.iter().filter_map(|(option, path)| Some((*option, (*path)?))));
    for (index, &(option, path)) in outputs.iter().enumerate() {
        if let Some(input) = inputs.iter().map(AsRef::as_ref).find(|input| overwrites(path, input)) {
            let name = input::display_name(if input == Path::new("-") { path } else { input });
            let why = said!(lang, "{name}: {option} would overwrite this file.", name, option);
            return Err(CliError::Input(why));
        }
        if let Some(&(other, _)) = outputs[..index].iter().find(|(_, other)| is_same_output(path, other)) {
            let name = path.display();
            let why =
                said!(lang, "{name}: {other} and {option} would write the same file.", name, other, option);
            return Err(CliError::Input(why));
        }
    }
    outputs.iter().try_for_each(|(_, path)| check_writable(path).map_err(|error| write_error(path, &error)))
}

/// Like [`write_file`], with an error that names the file.
pub(super) fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), CliError> {
    write_file(path, bytes.as_ref()).map_err(|error| write_error(path, &error))
}

/// Writes an optional output. On failure, reports the error and returns false, so that the caller can print its result.
#[must_use]
pub(super) fn save(path: Option<&Path>, text: impl FnOnce() -> String) -> bool {
    path.is_none_or(|path| write(path, text()).inspect_err(|failure| print_diagnostic(failure)).is_ok())
}

/// Whether writing to this path would replace an existing file.
pub(super) fn would_replace_file(path: &Path) -> bool {
    matches!(OutputTarget::resolve(path), Ok(OutputTarget::Existing(_)))
}

/// Creates a folder and its parents.
pub(super) fn create_folder(folder: &Path) -> Result<(), CliError> {
    fs::create_dir_all(folder).map_err(|error| write_error(folder, &error))
}

pub(super) fn write_error(path: &Path, error: &io::Error) -> CliError {
    CliError::Output(io::Error::other(format!("{}: {error}.", path.display())))
}

/// Replaces a regular file atomically, keeping its permissions and symbolic links. Devices and pipes are written directly.
///
/// A file that is mounted individually or is in a read-only folder is overwritten in place, so a failed write truncates it.
///
/// # Errors
///
/// Fails if the file cannot be written.
pub fn write_file(path: &Path, bytes: &[u8]) -> io::Result<()> {
    match OutputTarget::resolve(path)? {
        OutputTarget::Stream => append(path, bytes),
        OutputTarget::New(path) => replace_atomically(&path, None, bytes),
        OutputTarget::Existing(path) => {
            // A rename would ignore that the file is read-only.
            let old = File::options().write(true).open(&path)?.metadata()?;
            // A writable file cannot be replaced if its folder is read-only, or if it is mounted into a container.
            let fixed = [ErrorKind::PermissionDenied, ErrorKind::ReadOnlyFilesystem, ErrorKind::ResourceBusy];
            match replace_atomically(&path, Some(&old), bytes) {
                Err(error) if fixed.contains(&error.kind()) => fs::write(path, bytes),
                result => result,
            }
        }
    }
}

/// What an output path refers to, after symbolic links are resolved.
enum OutputTarget {
    New(PathBuf),
    /// A regular file.
    Existing(PathBuf),
    /// A device, a pipe or a file that the shell has opened for this process. It must never be replaced.
    Stream,
}

impl OutputTarget {
    fn resolve(path: &Path) -> io::Result<Self> {
        let exists = match fs::metadata(path) {
            Ok(known) if known.is_dir() => return Err(ErrorKind::IsADirectory.into()),
            Ok(known) if !known.is_file() => return Ok(Self::Stream),
            Ok(_) if is_open_as(path, Handle::stdout()) || is_open_as(path, Handle::stderr()) => {
                return Ok(Self::Stream);
            }
            Ok(_) => true,
            // Windows has no metadata for devices such as NUL.
            Err(_) if std::path::absolute(path)?.to_string_lossy().starts_with(r"\\.\") => {
                return Ok(Self::Stream);
            }
            Err(error)
                if error.kind() != ErrorKind::NotFound || path.to_string_lossy().ends_with(is_separator) =>
            {
                return Err(error);
            }
            Err(_) => false,
        };
        // Unlike `canonicalize`, this also follows a link to a file that does not exist yet.
        let mut path = std::path::absolute(path)?;
        for _ in 0..=SYMLINK_DEPTH_MAX {
            let (folder, name) = path.parent().zip(path.file_name()).ok_or(ErrorKind::NotFound)?;
            let folder = folder.canonicalize()?;
            if exists && (folder.starts_with("/proc") || folder.starts_with("/dev/fd")) {
                return Ok(Self::Stream);
            }
            match fs::read_link(&path) {
                Ok(next) => path = folder.join(next),
                Err(_) if exists => return Ok(Self::Existing(folder.join(name))),
                Err(_) => return Ok(Self::New(folder.join(name))),
            }
        }
        Err(ErrorKind::InvalidInput.into())
    }
}

fn is_open_as(file: &Path, stream: io::Result<Handle>) -> bool {
    matches!((Handle::from_path(file), stream), (Ok(file), Ok(stream)) if file == stream)
}

/// Returns whether writing `output` would overwrite `input`. Only regular files are compared, because opening a
/// named pipe would block.
fn overwrites(output: &Path, input: &Path) -> bool {
    if input == Path::new("-") {
        return output.is_file() && is_open_as(output, Handle::stdin());
    }
    output.is_file() && input.is_file() && is_same_file(output, input).unwrap_or(false)
}

fn is_same_output(one: &Path, other: &Path) -> bool {
    match (OutputTarget::resolve(one), OutputTarget::resolve(other)) {
        (Ok(OutputTarget::New(one)), Ok(OutputTarget::New(other))) => one == other,
        (Ok(OutputTarget::Stream), Ok(OutputTarget::Stream)) => false,
        _ => overwrites(one, other),
    }
}

/// Tests whether a file can be written, without changing it.
fn check_writable(path: &Path) -> io::Result<()> {
    match OutputTarget::resolve(path)? {
        // Do not open a stream, because closing a named pipe would send end-of-file to its reader.
        OutputTarget::Stream => Ok(()),
        OutputTarget::Existing(path) => File::options().append(true).open(path).map(drop),
        OutputTarget::New(path) => {
            let temporary = temporary_path(&path);
            File::create_new(&temporary)?;
            fs::remove_file(temporary)
        }
    }
}

fn append(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::options().append(true).open(path)?;
    let handle = file.try_clone().and_then(Handle::from_file).ok();
    // A second descriptor has its own offset, so later output would overwrite these bytes.
    if handle.is_some() && handle == Handle::stdout().ok() {
        let mut out = super::Stdout(io::stdout().lock());
        out.write_all(bytes).and_then(|()| out.flush())
    } else if handle.is_some() && handle == Handle::stderr().ok() {
        io::stderr().write_all(bytes)
    } else {
        file.write_all(bytes)
    }
}

/// Returns a random file name in the same folder as `path`, because a rename cannot cross file systems.
fn temporary_path(path: &Path) -> PathBuf {
    path.with_file_name(format!(".quorate-{:x}.tmp", RandomState::new().hash_one(0)))
}

fn replace_atomically(path: &Path, old: Option<&Metadata>, bytes: &[u8]) -> io::Result<()> {
    let temporary = temporary_path(path);
    let mut file = File::create_new(&temporary)?;
    // Only root can change an owner, and some file systems have no permissions.
    if let Some(old) = old {
        #[cfg(unix)]
        {
            use std::os::unix::fs::{MetadataExt, fchown};
            let _ = fchown(&file, None, Some(old.gid()));
            let _ = fchown(&file, Some(old.uid()), None);
        }
        let _ = file.set_permissions(old.permissions());
    }
    let written = file.write_all(bytes).and_then(|()| file.sync_all());
    drop(file);
    written.and_then(|()| fs::rename(&temporary, path)).inspect_err(|_| _ = fs::remove_file(&temporary))
}

//! Gives a new file the owner, the permissions, the access control list and the extended attributes of the file
//! that it replaces.

use super::atomic_write::ReplaceErrorKind;
use std::fs::{File, Metadata};
use std::io;
use std::path::Path;

/// Gives the `new` file the owner and the group of the `old` file at `path`. A group that can't be kept is dropped if it
/// has no effect on who can access the file.
#[cfg(unix)]
pub(super) fn copy_owner(path: &Path, old: &Metadata, new: &File) -> Result<(), ReplaceErrorKind> {
    use std::os::unix::fs::{MetadataExt, fchown};

    let current = new.metadata()?;
    let user = if old.uid() == current.uid() { None } else { Some(old.uid()) };
    let group = if old.gid() == current.gid() { None } else { Some(old.gid()) };
    if user.is_none() && group.is_none() {
        return Ok(());
    }

    if fchown(new, user, group).is_ok() {
        return Ok(());
    }

    if let Some(user) = user {
        return Err(ReplaceErrorKind::Owner { user, group });
    }
    // `chown -R USER` in a container leaves the user's files with a group that the user isn't in.
    if group_has_own_rights(old.mode()) || attributes::has_acl(path) {
        return Err(ReplaceErrorKind::Group(old.gid()));
    }
    Ok(())
}

/// Checks whether the permissions in `mode` treat the file's group differently from everyone else.
#[cfg(unix)]
const fn group_has_own_rights(mode: u32) -> bool {
    const SET_GROUP_ID: u32 = 0o2000;
    (mode >> 3) & 0o7 != mode & 0o7 || mode & SET_GROUP_ID != 0
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
pub(super) fn copy_owner(_: &Path, _: &Metadata, _: &File) -> Result<(), ReplaceErrorKind> {
    Ok(())
}

/// Copies the access rights and the extended attributes of the file at `old`. Fails if the rights would differ.
pub(super) fn copy_rights(old: &Path, new: &File) -> io::Result<()> {
    // With an access control list, the permissions of the group are its upper limit. If they were set first,
    // the group could read the file for a moment.
    #[cfg(unix)]
    attributes::copy_all(old, new)?;
    new.set_permissions(old.metadata()?.permissions())
}

#[cfg(unix)]
mod attributes {
    use super::{File, Path, io};
    use crate::source::describe_io_error;
    use std::collections::BTreeSet;
    use std::ffi::{OsStr, OsString};
    use xattr::FileExt;

    /// Prefixes of the attributes that decide who can access a file.
    const ACCESS_PREFIXES: [&str; 4] =
        ["system.", "security.selinux", "security.SMACK", "security.NTACL"];

    /// Checksums of the old content, which the kernel computes again.
    const CHECKSUMS: [&str; 2] = ["security.evm", "security.ima"];

    /// Checks whether a file has an access control list, like `system.posix_acl_access` or `security.NTACL`.
    pub(super) fn has_acl(path: &Path) -> bool {
        let mut names = xattr::list(path).into_iter().flatten();
        names
            .any(|name| name.as_encoded_bytes().starts_with(b"system.") || name == "security.NTACL")
    }

    /// Makes the extended attributes of `new` equal to those of `old`. Only fails for an attribute that controls
    /// access.
    pub(super) fn copy_all(old: &Path, new: &File) -> io::Result<()> {
        // The new file can have inherited a list from its directory. Listing fails where there are no attributes.
        let lists = [xattr::list(old), new.list_xattr()];
        let names: BTreeSet<OsString> = lists.into_iter().flatten().flatten().collect();

        for name in &names {
            if CHECKSUMS.iter().any(|checksum| name == checksum) {
                continue;
            }
            let Err(error) = copy_attribute(name, old, new) else { continue };

            let name = name.to_string_lossy();
            if ACCESS_PREFIXES.iter().any(|prefix| name.starts_with(prefix)) {
                let reason = describe_io_error(&error);
                let message = format!("cannot preserve its access rights in `{name}`: {reason}");
                return Err(io::Error::other(message));
            }
        }
        Ok(())
    }

    fn copy_attribute(name: &OsStr, old: &Path, new: &File) -> io::Result<()> {
        let old_value = xattr::get(old, name)?;

        // Even setting the same label can need a privilege.
        if old_value == new.get_xattr(name)? {
            return Ok(());
        }

        match old_value {
            Some(value) => new.set_xattr(name, &value),
            None => new.remove_xattr(name),
        }
    }
}

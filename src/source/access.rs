//! Gives a new file the permissions, the access control list and the extended attributes of the one it replaces.

use std::fs::File;
use std::io;
use std::path::Path;

/// Copies the access rights and the extended attributes of the file at `old`. Fails if the rights would differ.
pub(super) fn copy(old: &Path, new: &File) -> io::Result<()> {
    // With an access control list, the permissions of the group are its upper limit. If they were set first,
    // the group could read the file for a moment.
    #[cfg(unix)]
    attributes::copy(old, new)?;
    new.set_permissions(old.metadata()?.permissions())
}

#[cfg(unix)]
mod attributes {
    use super::{File, Path, io};
    use crate::source::sentence;
    use std::collections::BTreeSet;
    use std::ffi::{OsStr, OsString};
    use xattr::FileExt;

    /// Starts of the names of attributes that decide who can access a file.
    const FOR_ACCESS: [&str; 4] =
        ["system.", "security.selinux", "security.SMACK", "security.NTACL"];

    /// Checksums of the old content, which the kernel computes again.
    const CHECKSUMS: [&str; 2] = ["security.evm", "security.ima"];

    pub(super) fn copy(old: &Path, new: &File) -> io::Result<()> {
        // The new file can have inherited a list from its directory. Listing fails where there are no attributes.
        let lists = [xattr::list(old), new.list_xattr()];
        let names: BTreeSet<OsString> = lists.into_iter().flatten().flatten().collect();

        for name in names.iter().filter(|name| !CHECKSUMS.iter().any(|checksum| name == checksum)) {
            let shown = name.to_string_lossy();
            if let Err(error) = copy_one(name, old, new)
                && FOR_ACCESS.iter().any(|start| shown.starts_with(start))
            {
                let reason = sentence(&error);
                return Err(io::Error::other(format!(
                    "cannot preserve its access rights in `{shown}`: {reason}"
                )));
            }
        }
        Ok(())
    }

    fn copy_one(name: &OsStr, old: &Path, new: &File) -> io::Result<()> {
        match xattr::get(old, name)? {
            // Even setting the same label can need a privilege.
            value if value == new.get_xattr(name)? => Ok(()),
            Some(value) => new.set_xattr(name, &value),
            None => new.remove_xattr(name),
        }
    }
}

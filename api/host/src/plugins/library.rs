//! A loaded library and its instances: the only module that calls foreign code.
//!
//! A library is never unloaded. After unloading it would be unknown whether its code is still running, and loading another file
//! under the same name could return the first library.
#![expect(
    unsafe_code,
    reason = "the compiler cannot check loading a library and calling its functions"
)]

use std::ffi::c_void;
use std::mem::{ManuallyDrop, align_of, size_of};

use libloading::Symbol;
use permanence_core::coded::InstanceSettings;
use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use permanence_plugin_abi::{
    ABI_MAJOR, BODY_LIMIT, Bytes, CallFn, CreateFn, DestroyFn, ENTRY_SYMBOL_V1, EntryFn,
    FLAG_SERIAL, HostV1, MAGIC_V1, PluginV1, status,
};

use super::failure::ErrorBody;
use super::file::refused;
use super::host::{ReplyBuffer, ReplyFault, describe};
use super::problem::{LoadCode, LoadProblem};

const MAX_MANIFEST_BYTES: usize = 64 * 1024;

/// Maximum length of the reason returned by a failed `create`, in bytes.
const MAX_REASON_BYTES: usize = 4 * 1024;

/// A loaded plugin. It is leaked and exists as long as the process.
#[derive(Debug)]
pub struct Library {
    host: &'static HostV1,
    flags: u32,
    manifest: Vec<u8>,
    create: CreateFn,
    destroy: DestroyFn,
    call: CallFn,
}

#[derive(Debug)]
pub struct Instance {
    library: &'static Library,
    handle: Handle,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallFailure {
    /// A negative status and the response body.
    Status(i32, Vec<u8>),
    /// The response violates the plugin interface.
    Reply(ReplyFault),
}

#[derive(Debug)]
struct Handle(*mut c_void);

// SAFETY: the plugin interface requires that an instance can be called from many threads at once, and moved between them.
// A plugin that sets FLAG_SERIAL is called by only one thread: see `Library::is_serial`.
unsafe impl Send for Handle {}
// SAFETY: as above.
unsafe impl Sync for Handle {}

impl Library {
    /// Loads an opened library and reads its descriptor. This runs code of the library for the first time.
    pub fn map(
        platform: Platform,
        descriptor: Descriptor,
        name: &str,
    ) -> Result<&'static Self, LoadProblem> {
        let loadable = platform
            .loadable(descriptor)
            .map_err(|error| refused(format!("it cannot be prepared for loading: {error}")))?;
        // SAFETY: this runs the constructors of the library. They are trusted as far as any native library can be:
        // owner, mode and digest were checked, and a child process has run the same steps before.
        let mapped = unsafe { loadable.load() };
        let mapped = ManuallyDrop::new(mapped.map_err(|error| {
            let path = loadable.path.to_string_lossy();
            LoadProblem::new(LoadCode::NotALibrary, not_loadable(&error, &path))
        })?);
        // SAFETY: the header declares this symbol with this type.
        let entry: Symbol<'_, EntryFn> = unsafe { mapped.get(ENTRY_SYMBOL_V1) }.map_err(|_| {
            LoadProblem::new(
                LoadCode::NoEntry,
                format!("it does not export the symbol {ENTRY_SYMBOL_V1}: it is not a permanence plugin, or its export line is missing"),
            )
        })?;
        // SAFETY: as above; the function has no parameters.
        let plugin = unsafe { entry() };
        let library = Self::read(plugin, describe(name))?;
        Ok(Box::leak(Box::new(library)))
    }

    pub fn manifest(&self) -> &[u8] {
        &self.manifest
    }

    /// Whether an instance must be called by only one thread at a time.
    pub fn is_serial(&self) -> bool {
        self.flags & FLAG_SERIAL != 0
    }

    /// Creates an instance and passes it the settings that apply to the whole process, and any rulebook file.
    pub fn create(&'static self, rulebook: Option<&str>) -> Result<Instance, LoadProblem> {
        let config = serde_json::to_vec(&InstanceSettings::new(rulebook)).unwrap_or_default();
        let mut reason = ReplyBuffer::new(MAX_REASON_BYTES);
        let sink = reason.sink();
        let mut handle = std::ptr::null_mut();
        // SAFETY: every pointer is valid for the duration of the call, and `host` for the lifetime of the process.
        let status = unsafe {
            (self.create)(self.host, Bytes::lend(&config), &raw const sink, &raw mut handle)
        };
        if status == status::OK {
            return Ok(Instance { library: self, handle: Handle(handle) });
        }
        let reason = reason.into_bytes().unwrap_or_default();
        let message = serde_json::from_slice::<ErrorBody>(&reason).map(|reason| reason.message);
        let panicked =
            if status == status::PANIC { "panicked while starting" } else { "refused to start" };
        Err(LoadProblem::new(
            LoadCode::CreateFailed,
            match message {
                Ok(message) => format!("it {panicked}: {message}"),
                Err(_) => format!("it {panicked} (status {status}) without giving a reason"),
            },
        ))
    }

    /// Reads the descriptor field by field, so that nothing is accessed after an invalid magic number or size.
    fn read(plugin: *const PluginV1, host: &'static HostV1) -> Result<Self, LoadProblem> {
        if plugin.is_null() {
            return Err(bad_descriptor("its entry function returned null"));
        }
        if !plugin.addr().is_multiple_of(align_of::<PluginV1>()) {
            return Err(bad_descriptor("its entry function returned a misaligned pointer"));
        }
        // SAFETY: the pointer is not null and aligned; an invalid address would have crashed the child process of the checks.
        let magic = unsafe { (&raw const (*plugin).magic).read() };
        if magic != MAGIC_V1 {
            return Err(bad_descriptor(format!(
                "its descriptor starts with {magic:#018x} instead of {MAGIC_V1:#018x}"
            )));
        }
        // SAFETY: the magic number guarantees a header of version 1.
        let (size, major) = unsafe {
            ((&raw const (*plugin).struct_size).read(), (&raw const (*plugin).abi_major).read())
        };
        if major != ABI_MAJOR {
            return Err(LoadProblem::new(
                LoadCode::WrongVersion,
                format!(
                    "it was built for version {major} of the plugin interface; this server supports version {ABI_MAJOR}"
                ),
            ));
        }
        let expected = size_of::<PluginV1>();
        if usize::try_from(size).unwrap_or(0) < expected {
            return Err(bad_descriptor(format!(
                "its descriptor has a size of {size} bytes; version 1 requires {expected}"
            )));
        }
        // SAFETY: the size covers every field, and a descriptor is static.
        let plugin: &'static PluginV1 = unsafe { &*plugin };
        let (Some(create), Some(destroy), Some(call)) =
            (plugin.create, plugin.destroy, plugin.call)
        else {
            return Err(bad_descriptor("one of its three functions is null"));
        };
        if plugin.manifest.ptr.is_null() {
            return Err(LoadProblem::new(LoadCode::BadManifest, "its manifest is null"));
        }
        if plugin.manifest.len > MAX_MANIFEST_BYTES {
            let len = plugin.manifest.len;
            return Err(LoadProblem::new(
                LoadCode::BadManifest,
                format!("its manifest has {len} bytes; the maximum is {MAX_MANIFEST_BYTES}"),
            ));
        }
        // SAFETY: the pointer is not null, the length is limited, and the header guarantees static data.
        let manifest = unsafe { plugin.manifest.as_slice() }.to_vec();
        Ok(Self { host, flags: plugin.flags, manifest, create, destroy, call })
    }
}

impl Instance {
    /// Calls an operation. The plugin determines the duration, so call it on a thread that can be abandoned.
    pub fn call(&self, operation: u32, request: &[u8]) -> Result<Vec<u8>, CallFailure> {
        let (status, reply) = self.call_into(operation, request, BODY_LIMIT);
        let bytes = reply.map_err(CallFailure::Reply)?;
        if status == status::OK { Ok(bytes) } else { Err(CallFailure::Status(status, bytes)) }
    }

    /// Calls an operation with a size limit for the response, and returns the plugin's status and the response.
    pub fn call_into(
        &self,
        operation: u32,
        request: &[u8],
        limit: usize,
    ) -> (i32, Result<Vec<u8>, ReplyFault>) {
        let mut reply = ReplyBuffer::new(limit);
        let sink = reply.sink();
        // SAFETY: the handle was created by the same library and is destroyed only by `drop`;
        // request and sink are valid for the duration of the call.
        let status = unsafe {
            (self.library.call)(self.handle.0, operation, Bytes::lend(request), &raw const sink)
        };
        (status, reply.into_bytes())
    }
}

impl Drop for Instance {
    fn drop(&mut self) {
        // SAFETY: the handle was created by the same library, is destroyed only here and is not used anywhere else.
        unsafe { (self.library.destroy)(self.handle.0) }
    }
}

fn bad_descriptor(message: impl Into<String>) -> LoadProblem {
    LoadProblem::new(LoadCode::BadDescriptor, message)
}

/// The message of the dynamic linker, without the path, which is only meaningful in this process.
fn not_loadable(message: &str, path: &str) -> String {
    let message = message.trim_start_matches(path).trim_start_matches(": ");
    format!("this machine cannot load it as a library: {message}")
}

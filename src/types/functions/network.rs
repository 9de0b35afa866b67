//! IP networks, and the rules of the functions on them.

use super::rule::{Failure, Outcome, expect_integer, invalid, list};
use crate::types::Type;
use std::net::{Ipv4Addr, Ipv6Addr};

const TOO_LONG: &str = "the prefix becomes longer than an address";

/// A block in CIDR notation.
#[derive(Clone, Copy)]
pub(crate) struct Network {
    /// The address as it is written, which need not be the first.
    address: u128,
    /// Number of bits of an address: 32 or 128.
    bits: u32,
    /// Number of bits after the prefix.
    host_bits: u32,
}

/// Returns the largest number with this number of bits.
fn ones(bits: u32) -> u128 {
    !u128::MAX.unbounded_shl(bits)
}

impl Network {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, prefix) = text.split_once('/')?;
        let single = Self::of_address(address)?;
        Some(Self { host_bits: single.bits.checked_sub(prefix.parse().ok()?)?, ..single })
    }

    /// Parses a single address. As in Terraform, and unlike in the crates for networks, it can have leading zeros.
    pub(crate) fn of_address(text: &str) -> Option<Self> {
        if let Ok(address) = text.parse::<Ipv6Addr>() {
            return Some(Self { address: address.into(), bits: 128, host_bits: 0 });
        }
        let octets: Vec<u8> =
            text.split('.').map(|octet| octet.parse::<u8>().ok()).collect::<Option<_>>()?;
        let address = u32::from_be_bytes(octets.try_into().ok()?);
        Some(Self { address: address.into(), bits: 32, host_bits: 0 })
    }

    /// Reads the first argument of a call, if it is known. IPv6 addresses with an IPv4 part follow other rules.
    fn of(value: &Type) -> Result<Option<Self>, Failure> {
        match value.as_str().filter(|text| !text.contains("::ffff:")).map(Self::parse) {
            Some(None) => invalid(0, "expected a network such as `10.0.0.0/16`"),
            network => Ok(network.flatten()),
        }
    }

    /// Checks whether it is written with its first address.
    pub(crate) fn is_aligned(self) -> bool {
        self.address & ones(self.host_bits) == 0
    }

    /// Checks whether it contains an address or another network of the same family.
    fn contains(self, text: &str) -> Option<bool> {
        let inner = Self::parse(text)
            .or_else(|| Self::of_address(text))
            .filter(|inner| inner.bits == self.bits)?;
        let has_same_prefix = (inner.address ^ self.address) <= ones(self.host_bits);
        Some(has_same_prefix && inner.host_bits <= self.host_bits)
    }

    /// Returns the address at `offset` from its start.
    fn host(self, offset: u128) -> String {
        let address = (self.address & !ones(self.host_bits)) | offset;
        if self.bits == 32 {
            Ipv4Addr::from(address as u32).to_string()
        } else {
            Ipv6Addr::from(address).to_string()
        }
    }

    fn subnet(self, new_bits: u32, number: u128) -> Type {
        let host_bits = self.host_bits - new_bits;
        let address = self.host(number.unbounded_shl(host_bits));
        Type::string(format!("{address}/{}", self.bits - host_bits))
    }
}

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("cidrhost", [prefix, number]) => host(Network::of(prefix)?, expect_integer(1, number)?),
        ("cidrsubnet", [prefix, new_bits, number]) => {
            subnet(Network::of(prefix)?, expect_integer(1, new_bits)?, expect_integer(2, number)?)
        }
        ("cidrsubnets", [prefix, sizes @ ..]) => subnets(Network::of(prefix)?, sizes),
        ("cidrnetmask", [prefix]) => match Network::of(prefix)? {
            Some(Network { bits: 128, .. }) => invalid(0, "expected an IPv4 network"),
            network => Ok(network
                .map(|network| Type::string(Network { address: u128::MAX, ..network }.host(0)))),
        },
        ("cidrcontains", [prefix, inner]) => Ok(Network::of(prefix)?
            .and_then(|outer| outer.contains(inner.as_str()?))
            .map(Type::bool)),
        _ => Ok(None),
    }
}

fn host(network: Option<Network>, number: Option<i64>) -> Outcome {
    let (Some(network), Some(number)) = (network, number) else { return Ok(None) };

    // A negative number counts from the end of the network, where -1 is the last address.
    let (size, last) = (u128::from(number.unsigned_abs()), ones(network.host_bits));
    match if number < 0 { last.checked_sub(size - 1) } else { Some(size) } {
        Some(offset) if offset <= last => Ok(Some(Type::string(network.host(offset)))),
        _ => invalid(1, "the network has no host with this number"),
    }
}

fn subnet(network: Option<Network>, new_bits: Option<i64>, number: Option<i64>) -> Outcome {
    let Some(Ok(new_bits)) = new_bits.map(u32::try_from) else { return Ok(None) };
    if network.is_some_and(|network| new_bits > network.host_bits) {
        return invalid(1, TOO_LONG);
    }

    let Some(Ok(number)) = number.map(u128::try_from) else { return Ok(None) };
    if number > ones(new_bits) {
        return invalid(2, "the number does not fit into the new bits");
    }
    Ok(network.map(|network| network.subnet(new_bits, number)))
}

/// Applies `cidrsubnets`. `sizes` has the number of bits that each subnet adds to the prefix.
fn subnets(network: Option<Network>, sizes: &[Type]) -> Outcome {
    // Sizes are fractions of the network, in units of 2^-32.
    const WHOLE_NETWORK: u128 = 1 << 32;

    let mut used = 0_u128;
    let mut found = Vec::new();
    for (size, at) in sizes.iter().zip(1..) {
        match expect_integer(at, size)? {
            Some(..1) => return invalid(at, "expected at least one new bit"),
            Some(new_bits)
                if network.is_some_and(|network| new_bits > network.host_bits.into()) =>
            {
                return invalid(at, TOO_LONG);
            }
            Some(new_bits @ ..=32) => {
                // A subnet starts at a multiple of its size.
                let size = WHOLE_NETWORK >> new_bits;
                let number = used.div_ceil(size);
                found.extend(
                    network.map(|network| network.subnet(new_bits.unsigned_abs() as u32, number)),
                );
                used = (number + 1) * size;
            }
            // The size is unknown, or too small to be counted in these units.
            _ => {}
        }
        if used > WHOLE_NETWORK {
            return invalid(at, "the network has no room for this subnet");
        }
    }
    // Some releases find no room in a network without a prefix.
    let has_prefix = network.is_some_and(|network| network.host_bits < network.bits);
    Ok((has_prefix && found.len() == sizes.len()).then(|| list(Type::STRING, found)))
}

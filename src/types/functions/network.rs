//! Rules of the functions on IP networks.

use super::rule::{Failure, Outcome, expect_integer, invalid};
use crate::types::value::Type;
use std::net::{Ipv4Addr, Ipv6Addr};

/// Network in CIDR notation.
#[derive(Clone, Copy)]
struct Network {
    /// First address, if this is an IPv4 network.
    start: Option<u64>,
    /// Number of bits after the prefix.
    host_bits: i64,
}

impl Network {
    /// Reads the first argument of a call. Returns `None` if its value is not known.
    fn of(value: &Type) -> Result<Option<Self>, Failure> {
        let Some(text) = value.as_str() else { return Ok(None) };
        // IPv6 addresses with an IPv4 part follow other rules.
        if text.contains(':') && text.contains('.') {
            return Ok(None);
        }

        match Self::parse(text) {
            Some(network) => Ok(Some(network)),
            None => invalid(0, "expected a network such as `10.0.0.0/16`"),
        }
    }

    /// Parses CIDR notation. As in Terraform, numbers can have leading zeros.
    fn parse(text: &str) -> Option<Self> {
        let (address, prefix_length) = text.split_once('/')?;
        let prefix_length: u8 = prefix_length.parse().ok()?;
        if address.parse::<Ipv6Addr>().is_ok() {
            return Some(Self {
                start: None,
                host_bits: 128_u8.checked_sub(prefix_length)?.into(),
            });
        }

        let octets: Option<Vec<u8>> =
            address.split('.').map(|octet| octet.parse::<u8>().ok()).collect();
        let address = u64::from(u32::from_be_bytes(octets?.try_into().ok()?));
        let host_bits = 32_u8.checked_sub(prefix_length)?;
        let start = address >> host_bits << host_bits;
        Some(Self { start: Some(start), host_bits: host_bits.into() })
    }

    /// Checks whether an IPv4 network contains an address or another network.
    fn contains(self, text: &str) -> Option<bool> {
        let text = if text.contains('/') { text.to_owned() } else { format!("{text}/32") };
        let inner = Self::of(&Type::string(text)).ok()??;
        let difference = inner.start? ^ self.start?;
        Some(difference >> self.host_bits == 0 && inner.host_bits <= self.host_bits)
    }

    /// Returns the address at `offset` from the start of an IPv4 network.
    fn address(self, offset: u64) -> Option<Ipv4Addr> {
        u32::try_from(self.start? + offset).ok().map(Ipv4Addr::from)
    }
}

/// Checks whether `value` needs more than `bits` bits.
fn exceeds(value: i64, bits: i64) -> bool {
    (0..63).contains(&bits) && value >> bits > 0
}

const TOO_LONG: &str = "the prefix becomes longer than an address";

pub(super) fn apply(rule: &str, arguments: &[Type]) -> Outcome {
    match (rule, arguments) {
        ("cidrhost", [prefix, number]) => host(Network::of(prefix)?, expect_integer(1, number)?),
        ("cidrsubnet", [prefix, new_bits, number]) => {
            subnet(Network::of(prefix)?, expect_integer(1, new_bits)?, expect_integer(2, number)?)
        }
        ("cidrsubnets", [prefix, sizes @ ..]) => check_subnets(Network::of(prefix)?, sizes),
        ("cidrnetmask", [prefix]) => netmask(Network::of(prefix)?),
        ("cidrcontains", [prefix, inner]) => match (Network::of(prefix)?, inner.as_str()) {
            (Some(outer), Some(inner)) => Ok(outer.contains(inner).map(Type::bool)),
            _ => Ok(None),
        },
        _ => Ok(None),
    }
}

fn host(network: Option<Network>, number: Option<i64>) -> Outcome {
    let (Some(network), Some(number)) = (network, number) else { return Ok(None) };

    // A negative number counts from the end of the network, where -1 is the last address.
    let distance = if number < 0 { -(number + 1) } else { number };
    if exceeds(distance, network.host_bits) {
        return invalid(1, "the network has no host with this number");
    }
    if number < 0 {
        return Ok(None);
    }

    let address = network.address(number.unsigned_abs());
    Ok(address.map(|address| Type::string(address.to_string())))
}

fn subnet(network: Option<Network>, new_bits: Option<i64>, number: Option<i64>) -> Outcome {
    let Some(new_bits) = new_bits else { return Ok(None) };
    if network.is_some_and(|network| new_bits > network.host_bits) {
        return invalid(1, TOO_LONG);
    }

    let Some(number) = number else { return Ok(None) };
    if exceeds(number, new_bits) {
        return invalid(2, "the number does not fit into the new bits");
    }

    // The result is only computed for IPv4.
    let Some(network) = network else { return Ok(None) };
    if network.start.is_none() || new_bits < 0 || number < 0 {
        return Ok(None);
    }
    let host_bits = network.host_bits - new_bits;
    let start = network.address(number.unsigned_abs() << host_bits);
    Ok(start.map(|start| Type::string(format!("{start}/{}", 32 - host_bits))))
}

/// Checks that the consecutive subnets of `cidrsubnets` fit into a network. `sizes` has the number of bits
/// that each subnet adds to the prefix.
fn check_subnets(network: Option<Network>, sizes: &[Type]) -> Outcome {
    // Sizes are fractions of the network, in units of 2^-32.
    const WHOLE_NETWORK: u64 = 1 << 32;

    let mut used = 0_u64;
    for (size, at) in sizes.iter().zip(1..) {
        match expect_integer(at, size)? {
            Some(..1) => return invalid(at, "expected at least one new bit"),
            Some(new_bits) if network.is_some_and(|network| new_bits > network.host_bits) => {
                return invalid(at, TOO_LONG);
            }
            Some(new_bits @ ..=32) => {
                // A subnet starts at a multiple of its size.
                let size = WHOLE_NETWORK >> new_bits;
                used = used.next_multiple_of(size) + size;
            }
            // The size is unknown, or too small to be counted in these units.
            _ => {}
        }

        if used > WHOLE_NETWORK {
            return invalid(at, "the network has no room for this subnet");
        }
    }
    Ok(None)
}

fn netmask(network: Option<Network>) -> Outcome {
    let Some(network) = network else { return Ok(None) };
    if network.start.is_none() {
        return invalid(0, "expected an IPv4 network");
    }

    let mask = Ipv4Addr::from((u64::MAX << network.host_bits) as u32);
    Ok(Some(Type::string(mask.to_string())))
}

//! Rules of the functions on IP networks.

use super::rule::{Failure, Outcome, invalid, whole};
use crate::types::value::Type;
use std::net::{Ipv4Addr, Ipv6Addr};

/// Network in CIDR notation.
#[derive(Clone, Copy)]
struct Network {
    /// First address, if this is an IPv4 network.
    start: Option<u64>,
    /// Number of bits after the prefix.
    free: i64,
}

impl Network {
    /// Parses a constant. As in Terraform, numbers can have leading zeros.
    fn of(value: &Type) -> Result<Option<Self>, Failure> {
        // IPv6 addresses with an IPv4 part follow other rules.
        let text = value.as_str().filter(|text| !(text.contains(':') && text.contains('.')));
        let Some(text) = text else { return Ok(None) };
        let parsed = text.split_once('/').and_then(|(address, length)| {
            let length: u8 = length.parse().ok()?;
            if address.parse::<Ipv6Addr>().is_ok() {
                return Some(Self { start: None, free: 128_u8.checked_sub(length)?.into() });
            }
            let bytes: Option<Vec<u8>> =
                address.split('.').map(|octet| octet.parse::<u8>().ok()).collect();
            let address = u64::from(u32::from_be_bytes(bytes?.try_into().ok()?));
            let free = 32_u8.checked_sub(length)?;
            Some(Self { start: Some(address >> free << free), free: free.into() })
        });
        if parsed.is_none() {
            invalid(0, "expected a network such as `10.0.0.0/16`")
        } else {
            Ok(parsed)
        }
    }

    /// Checks whether an IPv4 network contains an address or another network.
    fn contains(self, text: &str) -> Option<bool> {
        let text = if text.contains('/') { text.to_owned() } else { format!("{text}/32") };
        let inner = Self::of(&Type::string(text)).ok()??;
        let difference = inner.start? ^ self.start?;
        Some(difference >> self.free == 0 && inner.free <= self.free)
    }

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
        ("cidrhost", [prefix, host]) => match (Network::of(prefix)?, whole(1, host)?) {
            (Some(network), Some(host)) if exceeds(host.max(!host), network.free) => {
                invalid(1, "the network has no host with this number")
            }
            (Some(network), Some(host @ 0..)) => Ok(network
                .address(host.unsigned_abs())
                .map(|address| Type::string(address.to_string()))),
            _ => Ok(None),
        },
        ("cidrsubnet", [prefix, bits, number]) => {
            match (Network::of(prefix)?, whole(1, bits)?, whole(2, number)?) {
                (Some(network), Some(bits), _) if bits > network.free => invalid(1, TOO_LONG),
                (_, Some(bits), Some(number)) if exceeds(number, bits) => {
                    invalid(2, "the number does not fit into the new bits")
                }
                (
                    Some(network @ Network { start: Some(_), .. }),
                    Some(bits @ 0..),
                    Some(at @ 0..),
                ) => {
                    let free = network.free - bits;
                    let start = network.address(at.unsigned_abs() << free);
                    Ok(start.map(|start| Type::string(format!("{start}/{}", 32 - free))))
                }
                _ => Ok(None),
            }
        }
        ("cidrsubnets", [prefix, sizes @ ..]) => {
            let network = Network::of(prefix)?;
            // Parts of the network in units of 2^-32.
            let mut used = 0_u64;
            for (size, at) in sizes.iter().zip(1..) {
                match whole(at, size)? {
                    Some(..1) => return invalid(at, "expected at least one new bit"),
                    Some(bits) if network.is_some_and(|network| bits > network.free) => {
                        return invalid(at, TOO_LONG);
                    }
                    Some(bits @ ..=32) => {
                        used = (used.div_ceil(1 << (32 - bits)) + 1) << (32 - bits);
                    }
                    _ => {}
                }
                if used > 1 << 32 {
                    return invalid(at, "the network has no room for this subnet");
                }
            }
            Ok(None)
        }
        ("cidrnetmask", [prefix]) => match Network::of(prefix)? {
            Some(Network { start: None, .. }) => invalid(0, "expected an IPv4 network"),
            network => Ok(network.map(|network| {
                Type::string(Ipv4Addr::from((u64::MAX << network.free) as u32).to_string())
            })),
        },
        ("cidrcontains", [prefix, inner]) => Ok(Network::of(prefix)?
            .and_then(|outer| outer.contains(inner.as_str()?))
            .map(Type::bool)),
        _ => Ok(None),
    }
}

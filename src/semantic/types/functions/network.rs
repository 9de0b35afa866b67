//! IP networks, and the rules of the functions on them.

use super::rule::{
    CallFailure, Rule, RuleResult, RuleTable, expect_integer, invalid_value, list_of,
};
use crate::semantic::types::Type;
use std::net::{Ipv4Addr, Ipv6Addr};

const PREFIX_TOO_LONG: &str = "the prefix becomes longer than an address";

/// The rules of the functions on IP networks.
pub(super) const RULES: &RuleTable = &[
    ("cidrhost", Rule::Binary(apply_host)),
    ("cidrsubnet", Rule::Ternary(apply_subnet)),
    ("cidrsubnets", Rule::OneOrMore(apply_subnets)),
    ("cidrnetmask", Rule::Unary(apply_netmask)),
    ("cidrcontains", Rule::Binary(apply_contains)),
];

fn apply_host(prefix: &Type, number: &Type) -> RuleResult {
    let network = expect_network(prefix)?;
    let number = expect_integer(1, number)?;
    let (Some(network), Some(number)) = (network, number) else { return Ok(None) };

    // A negative number counts from the end of the network, where -1 is the last address.
    let last_offset = max_value(network.host_bits);
    let distance = u128::from(number.unsigned_abs());
    let offset = if number < 0 { last_offset.checked_sub(distance - 1) } else { Some(distance) };

    match offset {
        Some(offset) if offset <= last_offset => Ok(Some(Type::string(network.host(offset)))),
        _ => invalid_value(1, "the network has no host with this number"),
    }
}

fn apply_subnet(prefix: &Type, new_bits: &Type, number: &Type) -> RuleResult {
    let network = expect_network(prefix)?;
    let new_bits = expect_integer(1, new_bits)?;
    let number = expect_integer(2, number)?;

    let Some(Ok(new_bits)) = new_bits.map(u32::try_from) else { return Ok(None) };
    if network.is_some_and(|network| new_bits > network.host_bits) {
        return invalid_value(1, PREFIX_TOO_LONG);
    }

    let Some(Ok(number)) = number.map(u128::try_from) else { return Ok(None) };
    if number > max_value(new_bits) {
        return invalid_value(2, "the number does not fit into the new bits");
    }
    Ok(network.map(|network| network.subnet(new_bits, number)))
}

/// Applies `cidrsubnets`. `sizes` has the number of bits that each subnet adds to the prefix.
fn apply_subnets(prefix: &Type, sizes: &[Type]) -> RuleResult {
    // Space is counted in fractions of the network, so that it can also be checked for an unknown network.
    const MAX_NEW_BITS: u32 = 32;
    const WHOLE_NETWORK: u128 = 1 << MAX_NEW_BITS;

    let network = expect_network(prefix)?;
    let mut occupied_space = 0_u128;
    let mut subnets = Vec::new();

    for (size, argument) in sizes.iter().zip(1..) {
        let Some(new_bits) = expect_integer(argument, size)? else { continue };
        if new_bits < 1 {
            return invalid_value(argument, "expected at least one new bit");
        }
        if network.is_some_and(|network| new_bits > network.host_bits.into()) {
            return invalid_value(argument, PREFIX_TOO_LONG);
        }

        // A smaller subnet cannot be counted in these fractions.
        let Ok(new_bits @ ..=MAX_NEW_BITS) = u32::try_from(new_bits) else { continue };

        // A subnet starts at a multiple of its size.
        let space = WHOLE_NETWORK >> new_bits;
        let number = occupied_space.div_ceil(space);
        occupied_space = (number + 1) * space;
        if occupied_space > WHOLE_NETWORK {
            return invalid_value(argument, "the network has no room for this subnet");
        }

        if let Some(network) = network {
            subnets.push(network.subnet(new_bits, number));
        }
    }

    // Some releases find no room in a network without a prefix, such as `0.0.0.0/0`.
    let has_prefix = network.is_some_and(|network| network.host_bits < network.address_bits);
    if !has_prefix || subnets.len() < sizes.len() {
        return Ok(None);
    }
    Ok(Some(list_of(Type::STRING, subnets)))
}

fn apply_netmask(prefix: &Type) -> RuleResult {
    let Some(network) = expect_network(prefix)? else { return Ok(None) };
    if !network.is_ipv4() {
        return invalid_value(0, "expected an IPv4 network");
    }

    let mask = !max_value(network.host_bits);
    Ok(Some(Type::string(network.format_address(mask))))
}

/// Applies `cidrcontains`, whose second argument is an address or a network.
fn apply_contains(prefix: &Type, inner: &Type) -> RuleResult {
    let Some(outer) = expect_network(prefix)? else { return Ok(None) };
    let Some(text) = inner.as_str() else { return Ok(None) };

    match IpNetwork::parse(text).or_else(|| IpNetwork::of_address(text)) {
        Some(inner) if inner.is_ipv4() == outer.is_ipv4() => {
            Ok(Some(Type::bool(outer.contains(inner))))
        }
        _ => Ok(None),
    }
}

/// Returns the network in the first argument of a call, if it is known. Fails if it is invalid.
fn expect_network(prefix: &Type) -> Result<Option<IpNetwork>, CallFailure> {
    let Some(text) = prefix.as_str() else { return Ok(None) };

    // IPv6 addresses with an IPv4 part follow other rules.
    if text.contains("::ffff:") {
        return Ok(None);
    }

    match IpNetwork::parse(text) {
        Some(network) => Ok(Some(network)),
        None => invalid_value(0, "expected a network such as `10.0.0.0/16`"),
    }
}

/// A block in CIDR notation, such as `10.0.0.0/16`.
#[derive(Clone, Copy)]
pub(crate) struct IpNetwork {
    /// The address as it is written, which need not be the first address of the block.
    address: u128,
    /// Number of bits of an address: 32 or 128.
    address_bits: u32,
    /// Number of bits after the prefix.
    host_bits: u32,
}

impl IpNetwork {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, prefix_length) = text.split_once('/')?;
        let host = Self::of_address(address)?;
        let host_bits = host.address_bits.checked_sub(prefix_length.parse().ok()?)?;
        Some(Self { host_bits, ..host })
    }

    /// Parses a single address. As in Terraform, and unlike in the crates for networks, it can have leading zeros.
    pub(crate) fn of_address(text: &str) -> Option<Self> {
        if let Ok(address) = text.parse::<Ipv6Addr>() {
            return Some(Self {
                address: address.into(),
                address_bits: Ipv6Addr::BITS,
                host_bits: 0,
            });
        }

        let octets: Vec<u8> =
            text.split('.').map(|octet| octet.parse::<u8>().ok()).collect::<Option<_>>()?;
        let address = u32::from_be_bytes(octets.try_into().ok()?);
        Some(Self { address: address.into(), address_bits: Ipv4Addr::BITS, host_bits: 0 })
    }

    /// Checks whether it is written with its first address.
    pub(crate) fn is_aligned(self) -> bool {
        self.address & max_value(self.host_bits) == 0
    }

    const fn is_ipv4(self) -> bool {
        self.address_bits == Ipv4Addr::BITS
    }

    /// Checks whether it contains another network of the same family.
    fn contains(self, inner: Self) -> bool {
        let has_same_prefix = (inner.address ^ self.address) <= max_value(self.host_bits);
        has_same_prefix && inner.host_bits <= self.host_bits
    }

    /// Returns the address at `offset` from its start.
    fn host(self, offset: u128) -> String {
        let first_address = self.address & !max_value(self.host_bits);
        self.format_address(first_address | offset)
    }

    /// Returns the subnet with this `number` among the subnets whose prefix is `new_bits` longer.
    fn subnet(self, new_bits: u32, number: u128) -> Type {
        let host_bits = self.host_bits - new_bits;
        let address = self.host(number.unbounded_shl(host_bits));
        Type::string(format!("{address}/{}", self.address_bits - host_bits))
    }

    /// Writes an address of the same family. For IPv4, only its lowest 32 bits count.
    fn format_address(self, address: u128) -> String {
        if self.is_ipv4() {
            Ipv4Addr::from(address as u32).to_string()
        } else {
            Ipv6Addr::from(address).to_string()
        }
    }
}

/// Returns the largest number with this number of bits.
fn max_value(bits: u32) -> u128 {
    !u128::MAX.unbounded_shl(bits)
}

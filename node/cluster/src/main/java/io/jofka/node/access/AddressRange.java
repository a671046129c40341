package io.jofka.node.access;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A range of IP addresses in CIDR notation, or a single address.
 *
 * @param bits of the addresses: 32 or 128
 * @param prefix how many leading bits are fixed
 */
public record AddressRange(BigInteger first, int bits, int prefix) {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(" + BYTE + "\\.){3}" + BYTE);
    private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
    private static final Pattern PREFIX = Pattern.compile("\\d{1,3}");
    private static final int GROUPS = 8;

    /** Empty if the text is neither an address nor a range. */
    public static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return address(text);
        }
        String length = text.substring(slash + 1);
        return address(text.substring(0, slash))
                .filter(address -> PREFIX.matcher(length).matches() && Integer.parseInt(length) <= address.bits)
                .map(address -> new AddressRange(address.first, address.bits, Integer.parseInt(length)));
    }

    /** Empty if the text is not a single address. Ignores the zone of an IPv6 address. */
    public static Optional<AddressRange> address(String text) {
        if (IPV4.matcher(text).matches()) {
            return Optional.of(of(List.of(text.split("\\.", -1)), 10, Byte.SIZE));
        }
        String[] halves = text.split("%", 2)[0].split("::", -1);
        List<String> groups = new ArrayList<>(groups(halves[0]));
        if (halves.length == 2) {
            List<String> last = groups(halves[1]);
            groups.addAll(Collections.nCopies(Math.max(1, GROUPS - groups.size() - last.size()), "0"));
            groups.addAll(last);
        }
        return halves.length <= 2 && groups.size() == GROUPS && groups.stream().allMatch(GROUP.asMatchPredicate())
                ? Optional.of(of(groups, 16, Short.SIZE))
                : Optional.empty();
    }

    private static List<String> groups(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }

    private static AddressRange of(List<String> parts, int radix, int partBits) {
        BigInteger value = BigInteger.ZERO;
        for (String part : parts) {
            value = value.shiftLeft(partBits).add(new BigInteger(part, radix));
        }
        return new AddressRange(value, parts.size() * partBits, parts.size() * partBits);
    }

    public boolean contains(String address) {
        return address(address)
                .filter(other -> other.bits == bits && other.first.xor(first).bitLength() <= bits - prefix)
                .isPresent();
    }
}

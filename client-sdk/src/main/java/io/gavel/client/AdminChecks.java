package io.gavel.client;

import io.gavel.schema.Scope;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.Symbols;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;

/** What can be told wrong about an operator's command before anything is sent. */
final class AdminChecks
{
    private static final int GROUP_MAX = 255;
    private static final int FEE_CLASS_MAX = 63;
    private static final int ZONE_LENGTH_MAX = 32;

    private AdminChecks()
    {
    }

    static void check(final boolean isRight, final String message)
    {
        if (!isRight)
        {
            throw new IllegalArgumentException(message);
        }
    }

    static void zone(final ZoneId zone)
    {
        check(zone != null && zone.getId().length() <= ZONE_LENGTH_MAX,
            "zone " + zone + ": expected the name of a time zone, such as America/New_York");
    }

    /** A price step in 1/10^12. */
    static long tickSize(final BigDecimal tickSize)
    {
        final long size = new Asset(0, "a price", Listing.TICK_SIZE_DECIMALS).toMinor(tickSize, "tick size");
        check(size > 0, "tick size " + tickSize.toPlainString() + " must be above zero");
        return size;
    }

    /** A smallest quantity in minor units. */
    static long lotSize(final BigDecimal lotSize, final Asset base)
    {
        final long size = base.toMinor(lotSize, "lot size");
        check(size > 0, "lot size " + lotSize.toPlainString() + " must be above zero");
        return size;
    }

    static void account(final long accountId)
    {
        check(accountId > 0, "accountId " + accountId + " must be above zero");
    }

    static void matchId(final long matchId)
    {
        check(matchId > 0, "matchId " + matchId + " must be above zero");
    }

    static String symbol(final String symbol)
    {
        check(Symbols.isSymbol(symbol), "symbol '" + symbol + "': expected " + Symbols.RULE);
        return symbol;
    }

    /** Empty for none. */
    static String outsideId(final String outsideId)
    {
        check(outsideId == null || outsideId.matches("[!-~]{0,64}"),
            "outside id '" + outsideId + "': expected up to 64 printable ASCII characters without spaces");
        return outsideId == null ? "" : outsideId;
    }

    /** Printable ASCII without spaces. Null counts as empty. */
    static String text(final String what, final String text, final int lengthMin, final int lengthMax)
    {
        final String given = text == null ? "" : text;
        check(given.length() >= lengthMin && given.length() <= lengthMax && given.matches("[!-~]*"),
            what + " '" + given + "': expected " + lengthMin + " to " + lengthMax +
            " printable ASCII characters without spaces");
        return given;
    }

    static String name(final String what, final String name)
    {
        check(name != null && name.matches("[a-zA-Z0-9._-]{1,32}"),
            what + " '" + name + "': expected 1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'");
        return name;
    }

    /** A key's credential, with zeros up to the length that the venue keeps. */
    static byte[] credential(final ApiKey key)
    {
        check(key.credential().length <= ApiKey.CREDENTIAL_LENGTH, "a credential of " + key.credential().length +
            " bytes: expected at most " + ApiKey.CREDENTIAL_LENGTH);
        return Arrays.copyOf(key.credential(), ApiKey.CREDENTIAL_LENGTH);
    }

    static long amountMinor(final BigDecimal amount, final Asset asset)
    {
        check(amount != null, "the amount is missing");
        final long minor = asset.toMinor(amount, "amount");
        check(minor > 0, "amount " + amount.toPlainString() + " must be above zero");
        return minor;
    }

    static void requestKey(final long requestKey)
    {
        check(requestKey >= 0, "requestKey " + requestKey + ": expected a number above zero, or 0 for none");
    }

    /** A group, or {@code orElse}, which stands for none or all. */
    static void group(final int groupId, final int orElse)
    {
        check(groupId >= 0 && groupId <= GROUP_MAX || groupId == orElse,
            "group " + groupId + ": expected 0 to " + GROUP_MAX);
    }

    /** A class of fees, or {@code orElse}, which stands for none. */
    static void feeClass(final int feeClass, final int orElse)
    {
        check(feeClass >= 0 && feeClass <= FEE_CLASS_MAX || feeClass == orElse,
            "feeClass " + feeClass + ": expected 0 to " + FEE_CLASS_MAX);
    }

    static void limitOwner(final Scope scope, final long ownerId)
    {
        check(scope == Scope.ACCOUNT || scope == Scope.PARTICIPANT,
            "scope " + scope + ": expected ACCOUNT or PARTICIPANT");
        owner(scope, ownerId);
    }

    static void owner(final Scope scope, final long ownerId)
    {
        check(scope != null && scope != Scope.NULL_VAL, "scope " + scope +
            ": expected ACCOUNT, PARTICIPANT or MARKET");
        switch (scope)
        {
            case ACCOUNT -> account(ownerId);
            case PARTICIPANT -> check(ownerId >= 0 && ownerId <= Integer.MAX_VALUE,
                "participantId " + ownerId + " must not be below zero, nor above " + Integer.MAX_VALUE);
            default -> check(ownerId == 0, "owner " + ownerId + ": the market has none, give 0");
        }
    }

    /** Nanoseconds of a duration that is zero or within these bounds. */
    static long nanosOrZero(final Duration duration, final Duration least, final Duration most, final String what)
    {
        // The sentence is made only for a wrong call: a raw timer must not allocate.
        if (duration == null || !duration.isZero() && (duration.compareTo(least) < 0 || duration.compareTo(most) > 0))
        {
            throw new IllegalArgumentException(
                what + " " + duration + ": expected " + least + " to " + most + ", or zero for none");
        }
        return duration.toNanos();
    }
}

package io.gavel.broker.books;

import io.gavel.broker.LedgerAsset;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Sql;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Staff book withdrawals, but a customer who has a second factor must allow each first. He allows one at a time. */
public final class Consents
{
    private static final Duration LIFE = Duration.ofDays(7);

    private Consents()
    {
    }

    /** To one withdrawal of exactly this amount. */
    public record Consent(String asset, BigDecimal amount, Instant expiresAt)
    {
    }

    /** Replaces the customer's earlier one. */
    public static Consent give(final Books books, final long customerId, final String symbol, final BigDecimal asked)
    {
        final LedgerAsset asset = books.assets.named(symbol);
        final Consent consent = new Consent(symbol, Requests.positive("amount", asked), books.now.plus(LIFE));
        RefusedException.require(
            consent.amount.scale() <= asset.decimals(), "amount: " + symbol + " has " + asset.decimals() + " decimals");
        revoke(books.sql, customerId);
        books.sql.update("INSERT INTO consents VALUES (?, ?, ?, ?)",
            customerId, asset.assetId(), Books.text(consent.amount), consent.expiresAt);
        return consent;
    }

    public static List<Consent> of(final Sql sql, final long customerId, final Instant now)
    {
        return sql.list(Consent.class, "SELECT symbol, amount, expires_at FROM consents JOIN assets USING (asset_id) " +
            "WHERE customer_id = ? AND expires_at > ?", customerId, now);
    }

    /** Returns whether he had one. */
    public static boolean revoke(final Sql sql, final long customerId)
    {
        return sql.update("DELETE FROM consents WHERE customer_id = ?", customerId) == 1;
    }

    /** Uses up the consent to a withdrawal, or refuses where one is needed and missing. */
    static void use(final Books books, final long customerId, final LedgerAsset asset, final BigDecimal amount)
    {
        if (of(books.sql, customerId, books.now).stream()
            .anyMatch(each -> each.asset.equals(asset.symbol()) && each.amount.compareTo(amount) == 0))
        {
            revoke(books.sql, customerId);
        }
        else if (books.sql.first(Long.class, "SELECT enrolment FROM factors WHERE customer_id = ?", customerId)
            .orElse(0L) != 0)
        {
            throw new RefusedException(RefusedException.Code.CONFLICT, "the customer has a second factor, and must " +
                "first allow the withdrawal of " + Books.text(amount) + " " + asset.symbol() + " with it");
        }
    }
}

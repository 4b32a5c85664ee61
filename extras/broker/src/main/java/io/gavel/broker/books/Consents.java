package io.gavel.broker.books;

import io.gavel.broker.LedgerAsset;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Tables;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

    /** Replaces the customer's earlier one. A repeat of the key gets the first answer, and allows nothing more. */
    public static Consent give(
        final Books books, final long customerId, final String key, final String symbol, final BigDecimal asked)
    {
        final BigDecimal amount = Requests.positive("amount", asked);
        final String body = "CONSENT " + Books.text(amount) + " " + symbol;
        final long expiresMs = new Requests(books).once(customerId, key, body, () ->
        {
            final LedgerAsset asset = books.assets.named(symbol);
            RefusedException.require(
                amount.scale() <= asset.decimals(), "amount: " + symbol + " has " + asset.decimals() + " decimals");
            final Instant expiresAt = books.now.plus(LIFE).truncatedTo(ChronoUnit.MILLIS);
            revoke(books.tables, customerId);
            books.tables.update(
                "INSERT INTO consents VALUES (?, ?, ?, ?)", customerId, asset.assetId(), Books.text(amount), expiresAt);
            return expiresAt.toEpochMilli();
        });
        return new Consent(symbol, amount, Instant.ofEpochMilli(expiresMs));
    }

    public static List<Consent> of(final Tables tables, final long customerId, final Instant now)
    {
        return tables.list(Consent.class,
            "SELECT symbol, amount, expires_at FROM consents JOIN assets USING (asset_id) " +
            "WHERE customer_id = ? AND expires_at > ?", customerId, now);
    }

    /** Of his second factors; 0 where he has none, and so needs no consent. */
    public static long enrolment(final Tables tables, final long customerId)
    {
        return tables.first(Long.class, "SELECT enrolment FROM factors WHERE customer_id = ?", customerId).orElse(0L);
    }

    /** Returns whether he had one. */
    public static boolean revoke(final Tables tables, final long customerId)
    {
        return tables.update("DELETE FROM consents WHERE customer_id = ?", customerId) == 1;
    }

    /** After a split, or its loss in a restore, the same number of shares is another part of the company. */
    static void revokeIfSplit(final Tables tables, final Terms terms)
    {
        if (terms.isSplit())
        {
            tables.update("DELETE FROM consents WHERE asset_id = ?", terms.assetId());
        }
    }

    /** Uses up the consent to a withdrawal, or refuses where one is needed and missing. */
    static void use(final Books books, final long customerId, final LedgerAsset asset, final BigDecimal amount)
    {
        if (of(books.tables, customerId, books.now).stream()
            .anyMatch(each -> each.asset.equals(asset.symbol()) && each.amount.compareTo(amount) == 0))
        {
            revoke(books.tables, customerId);
        }
        else if (enrolment(books.tables, customerId) != 0)
        {
            throw new RefusedException(RefusedException.Code.CONFLICT, "the customer has a second factor, and must " +
                "first allow the withdrawal of " + Books.text(amount) + " " + asset.symbol() + " with it");
        }
    }
}

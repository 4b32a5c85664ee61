package io.gavel.reporter.tax;

import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Entry;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The sale of one lot, or of a part of it: a row of Form 8949. Money is in minor units, and null where not known. */
final class Sale
{
    final long accountId;
    final int assetId;
    final Entry entry;
    final LocalDate sold;
    /** What left the account. Its quantity is 0 for the fraction of a split. */
    final Lot lot;
    /** In minor units of the asset. */
    BigDecimal quantityMinor;
    BigDecimal proceedsMinor;
    /** The part of a loss that a wash sale has moved to other shares. */
    BigDecimal disallowedMinor = BigDecimal.ZERO;
    /** So much of a loss has no replacement yet, in minor units of the asset. */
    long unreplacedMinor;

    Sale(final Balance balance, final Entry entry, final LocalDate sold, final Lot lot)
    {
        accountId = balance.accountId();
        assetId = balance.assetId();
        this.entry = entry;
        this.sold = sold;
        this.lot = lot;
        quantityMinor = BigDecimal.valueOf(lot.quantityMinor);
    }

    /** Below 0 for a loss; null where proceeds or basis are not known. */
    BigDecimal gainMinor()
    {
        return null == proceedsMinor || null == lot.basisMinor ? null :
            proceedsMinor.subtract(lot.basisMinor).add(disallowedMinor);
    }
}

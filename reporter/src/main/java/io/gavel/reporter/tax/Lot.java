package io.gavel.reporter.tax;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Comparator;

/** So much of an asset that was acquired together. Lots are sold in the order of {@link #FIRST_IN}. */
final class Lot
{
    static final long REST = Long.MAX_VALUE;
    static final Comparator<Lot> FIRST_IN = Comparator.<Lot, LocalDate>comparing(lot -> lot.arrived)
        .thenComparingLong(lot -> lot.number).thenComparingLong(lot -> lot.piece);

    // Beyond these, a basis has the error of its divisions.
    private static final int EXACT_DECIMALS = 9;

    /** When it was bought or deposited. */
    final LocalDate arrived;
    /** That bought it; 0 where none did. */
    final long orderId;
    /** That brought it; 0 where none did. */
    long paymentId;
    /** Rises with each lot that an account gets. */
    long number;
    /** The pieces that were cut off a lot come before its rest. */
    long piece = REST;
    /** When its holding period began; null where that is not known. */
    LocalDate acquired;
    /** In minor units of the asset. */
    long quantityMinor;
    /** In minor units of the currency, with their fractions; null where it is not known. */
    BigDecimal basisMinor;
    /** Whether it was bought in this account, and has taken over no loss. */
    boolean mayReplace;

    Lot(final LocalDate arrived, final long orderId, final long quantityMinor, final BigDecimal basisMinor)
    {
        this.arrived = arrived;
        this.orderId = orderId;
        this.quantityMinor = quantityMinor;
        this.basisMinor = basisMinor;
        acquired = 0 == orderId ? null : arrived;
    }

    /** 0 where it is not known. */
    BigDecimal knownBasisMinor()
    {
        return null == basisMinor ? BigDecimal.ZERO : basisMinor;
    }

    /** Whether one order has bought both on one date, and each unit has the same known basis. */
    boolean isLike(final Lot other)
    {
        return orderId == other.orderId && arrived.equals(other.arrived) &&
            null != basisMinor && null != other.basisMinor && 0 == unitBasis().compareTo(other.unitBasis());
    }

    private BigDecimal unitBasis()
    {
        return basisMinor.divide(BigDecimal.valueOf(quantityMinor), MathContext.DECIMAL64);
    }

    /** Takes some of it out, with its share of the basis. */
    Lot cut(final long partMinor)
    {
        final Lot part = part(partMinor, cutBasis(BigDecimal.valueOf(partMinor), BigDecimal.valueOf(quantityMinor)));
        quantityMinor -= partMinor;
        return part;
    }

    /** Another lot with these dates, which comes before this one. */
    Lot part(final long partMinor, final BigDecimal partBasisMinor)
    {
        final Lot part = new Lot(arrived, orderId, partMinor, partBasisMinor);
        part.number = number;
        part.paymentId = paymentId;
        part.piece = 0;
        part.acquired = acquired;
        return part;
    }

    /** The share is a whole amount, so that all shares add up to what the lot has cost. */
    BigDecimal cutBasis(final BigDecimal part, final BigDecimal whole)
    {
        if (null == basisMinor)
        {
            return null;
        }
        final BigDecimal before = rounded(basisMinor);
        basisMinor = basisMinor.multiply(whole.subtract(part)).divide(whole, MathContext.DECIMAL128);
        return before.subtract(rounded(basisMinor));
    }

    /** A half always goes up. Rounding it to even would depend on the whole amounts of an order's other fills. */
    static BigDecimal rounded(final BigDecimal minor)
    {
        return minor.setScale(EXACT_DECIMALS, RoundingMode.HALF_UP).setScale(0, RoundingMode.HALF_UP);
    }
}

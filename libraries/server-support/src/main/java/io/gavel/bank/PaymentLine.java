package io.gavel.bank;

import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A row of a statement that names a payment.
 *
 * @param number of its line in the file.
 * @param amount above 0.
 * @param dates  as the file has them.
 * @param doubt  a text of the row which hints that the money has not moved, or has gone back; empty for none.
 */
public record PaymentLine(
    long number, String symbol, BigDecimal amount, Meaning meaning, Names names, List<String> dates, String doubt)
{
    /** What tells a row's kind. */
    public enum Evidence
    {
        /** Its kind, its status or its client id. */
        STATED,
        /** Only which way the money went, so it may also take back a payment of the other kind. */
        DIRECTION,
        /** Only that its amount has no minus. */
        NO_SIGN
    }

    /**
     * What has happened.
     *
     * @param sign 1 where the row brings money to the custodian, -1 where it takes some, 0 where it only has a status.
     */
    public record Meaning(PaymentKind kind, PaymentStatus status, int sign, Evidence evidence)
    {
    }

    /** Which payment it is. What the row lacks is 0 or empty, and the venue's fee null. */
    public record Names(
        String reference, long paymentId, long accountId, String trader, long assetVersion, Instruction instruction)
    {
    }

    /** What the venue has told the custodian of a withdrawal. */
    public record Instruction(BigDecimal fee, String clientId, String address, String tag)
    {
    }

    public PaymentKind kind()
    {
        return meaning.kind;
    }

    public PaymentStatus status()
    {
        return meaning.status;
    }

    /** What it adds to the custodian's holding. */
    public BigDecimal net()
    {
        return amount.multiply(BigDecimal.valueOf(meaning.sign));
    }

    /** Whether it says that the money has moved as it was meant to. */
    public boolean isPaid()
    {
        return PaymentStatus.CREDITED == status() || PaymentStatus.COMPLETED == status();
    }

    /** All that its dates can mean. */
    public List<LocalDate> possibleDates()
    {
        return Dates.read(dates);
    }

    /** The row as a deposit's reversal or a withdrawal's return, where it may be one. A bank shows both so. */
    public Optional<PaymentLine> asTakenBack()
    {
        if (Evidence.STATED == meaning.evidence || !isPaid() && PaymentStatus.REVERSED != status())
        {
            return Optional.empty();
        }
        final Meaning other = PaymentKind.DEPOSIT == kind() ?
            new Meaning(PaymentKind.WITHDRAWAL, PaymentStatus.FAILED, isPaid() ? 1 : 0, Evidence.STATED) :
            new Meaning(PaymentKind.DEPOSIT, PaymentStatus.REVERSED, -1, Evidence.STATED);
        return Optional.of(new PaymentLine(number, symbol, amount, other, names, dates, doubt));
    }

    /** One payment's part of a line for a batch. */
    public PaymentLine part(final BigDecimal partAmount)
    {
        return new PaymentLine(number, symbol, partAmount, meaning, names, dates, doubt);
    }
}

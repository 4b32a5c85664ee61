package io.gavel.bank;

import io.gavel.bank.PaymentLine.Evidence;
import io.gavel.bank.PaymentLine.Meaning;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.text.TextException;

import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads how much a row moves, which way, and of which payment. All columns that tell must agree. */
final class Movement
{
    private static final Pattern DOUBT = Pattern.compile("(?i)\\b(return(ed)?|revers(al|ed)|reject(ed)?|failed|" +
        "cancell?ed|declined|recall(ed)?|refund(ed)?|chargeback|bounced|unpaid|pending|on hold|void(ed)?|storno)\\b");
    private static final Pattern NO = Pattern.compile("(?i)|no?|false|0");
    private static final Pattern ROUNDED = Pattern.compile("[0-9][.,][0-9]+[eE]\\+[0-9]+");

    private final Cells cells;
    private final Set<Word> words;
    // As it is written.
    private final BigDecimal amount;
    private final boolean isDebit;
    private final boolean isCredit;

    Movement(final Cells cells, final Set<Word> words) throws TextException
    {
        this.cells = cells;
        this.words = words;
        final BigDecimal debit = cells.amountOrZero(Column.DEBIT);
        final BigDecimal credit = cells.amountOrZero(Column.CREDIT);
        final BigDecimal single = cells.amount(Column.AMOUNT);
        if (null == single && cells.texts(Column.DEBIT, Column.CREDIT, Column.CHARGE).isEmpty())
        {
            throw cells.wrong(Column.AMOUNT, "a number as the amount");
        }
        final BigDecimal sided = 0 == debit.signum() ? credit : debit;
        amount = null == single ? sided : single;
        isDebit = amount.signum() < 0 || 0 != debit.signum() || words.contains(Word.DEBIT);
        isCredit = 0 != credit.signum() || words.contains(Word.CREDIT) || hasCreditMark(Column.AMOUNT) ||
            hasCreditMark(Column.DEBIT);
        if (isDebit && isCredit)
        {
            throw cells.row().problem("the row is both a debit and a credit: keep what is true");
        }
        if (0 != sided.signum() && 0 != sided.abs().compareTo(amount.abs()))
        {
            throw cells.wrong(Column.AMOUNT, "the same as the row's debit or credit");
        }
    }

    private boolean hasCreditMark(final Column column) throws TextException
    {
        return Money.of(cells.text(column)).side() > 0;
    }

    /** The sign of a number that a column calls a debit; 0 for any other. */
    int signOfDebit() throws TextException
    {
        return words.contains(Word.DEBIT) ? amount.signum() : cells.amountOrZero(Column.DEBIT).signum();
    }

    /** Below 0 where it goes out. */
    BigDecimal signed()
    {
        return isDebit || words.contains(Word.CHARGE) && !isCredit ? amount.abs().negate() : amount;
    }

    /** COMPLETED where the row has none. */
    PaymentStatus status() throws TextException
    {
        return switch (Column.key(cells.text(Column.STATUS)))
        {
            case "", "completed", "complete", "booked", "book", "posted", "settled", "cleared", "paid", "executed",
                "confirmed", "success", "successful", "succeeded" -> PaymentStatus.COMPLETED;
            case "credited" -> PaymentStatus.CREDITED;
            case "pending", "pdng", "processing" -> PaymentStatus.PENDING;
            case "reversed", "returned" -> PaymentStatus.REVERSED;
            case "awaitingapproval" -> PaymentStatus.AWAITING_APPROVAL;
            case "requested" -> PaymentStatus.REQUESTED;
            case "taken" -> PaymentStatus.TAKEN;
            case "failed", "rejected", "rjct" -> PaymentStatus.FAILED;
            case "canceled", "cancelled" -> PaymentStatus.CANCELED;
            case "declined" -> PaymentStatus.DECLINED;
            default -> throw cells.wrong(Column.STATUS, "pending, credited, reversed, taken, completed or failed");
        };
    }

    PaymentLine payment(final String symbol) throws TextException
    {
        if (0 == amount.signum())
        {
            throw cells.wrong(Column.AMOUNT, "a payment's amount: one that is not 0");
        }
        final PaymentLine.Names names = new PaymentLine.Names(cells.text(Column.REFERENCE),
            cells.id(Column.PAYMENT_ID, "all digits of the withdrawal's id"),
            cells.id(Column.ACCOUNT, "an account's id at the venue: name a column of the bank's in --ignore-columns"),
            cells.text(Column.TRADER), cells.id(Column.ASSET_VERSION, "the asset's version, such as 1"),
            new PaymentLine.Instruction(cells.amount(Column.FEE),
            cells.text(Column.CLIENT_ID), cells.text(Column.ADDRESS), cells.text(Column.TAG)));
        if (names.reference().isEmpty() && 0 == names.paymentId())
        {
            throw cells.row().problem("a payment needs its reference or its payment_id. " +
                "If the row is none, write Total or Charge as its reference");
        }
        if (ROUNDED.matcher(names.reference()).matches())
        {
            throw cells.wrong(Column.REFERENCE, "all its digits: a spreadsheet may have rounded it");
        }
        return new PaymentLine(
            cells.row().line(), symbol, amount.abs(), meaning(names), names, cells.texts(Column.DATE), doubt());
    }

    private String doubt() throws TextException
    {
        if (words.contains(Word.RETURN) || !NO.matcher(cells.text(Column.REVERSAL)).matches())
        {
            return "reversal";
        }
        final Matcher word = DOUBT.matcher(String.join(" ", cells.texts(Column.TEXT)));
        return word.find() ? word.group() : "";
    }

    private Meaning meaning(final PaymentLine.Names names) throws TextException
    {
        final PaymentStatus status = status();
        if (words.contains(Word.DEPOSIT) || words.contains(Word.WITHDRAWAL))
        {
            return words.contains(Word.DEPOSIT) ? deposit(Evidence.STATED) : withdrawal(Evidence.STATED);
        }
        if (PaymentStatus.CREDITED == status)
        {
            return deposit(Evidence.STATED);
        }
        if (0 != names.paymentId() && !names.instruction().clientId().isEmpty())
        {
            return withdrawal(Evidence.STATED);
        }
        final Evidence evidence = isDebit || isCredit ? Evidence.DIRECTION : Evidence.NO_SIGN;
        return switch (status)
        {
            case COMPLETED, PENDING -> isDebit ? withdrawal(evidence) : deposit(evidence);
            case REVERSED -> deposit(evidence);
            default -> withdrawal(Evidence.STATED);
        };
    }

    private Meaning deposit(final Evidence evidence) throws TextException
    {
        final PaymentStatus status = switch (status())
        {
            case COMPLETED -> isDebit ? PaymentStatus.REVERSED : PaymentStatus.CREDITED;
            case PENDING, CREDITED, REVERSED -> status();
            default -> throw cells.wrong(Column.STATUS, "pending, credited or reversed for a deposit");
        };
        if (isDebit && PaymentStatus.REVERSED != status)
        {
            throw cells.wrong(Column.AMOUNT, "a credit: one above 0 for a deposit that is not reversed");
        }
        final int sign = isDebit ? -1 : PaymentStatus.CREDITED == status ? 1 : 0;
        return new Meaning(PaymentKind.DEPOSIT, status, sign, evidence);
    }

    private Meaning withdrawal(final Evidence evidence) throws TextException
    {
        final PaymentStatus status = switch (status())
        {
            case COMPLETED -> isCredit ? PaymentStatus.FAILED : PaymentStatus.COMPLETED;
            // To a custodian, a withdrawal that it has taken and not paid yet is pending.
            case PENDING -> PaymentStatus.TAKEN;
            case REVERSED -> PaymentStatus.FAILED;
            case CREDITED -> throw cells.wrong(Column.STATUS, "taken, completed or failed for a withdrawal");
            default -> status();
        };
        final boolean isReturn = isCredit && PaymentStatus.FAILED == status && PaymentStatus.FAILED != status();
        final int sign = isReturn ? 1 : PaymentStatus.COMPLETED == status ? -1 : 0;
        return new Meaning(PaymentKind.WITHDRAWAL, status, sign, evidence);
    }
}

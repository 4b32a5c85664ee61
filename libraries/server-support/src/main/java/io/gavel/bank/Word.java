package io.gavel.bank;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What banks call a row, in a column of kinds or in place of a reference. */
enum Word
{
    /** Only says how the money travels, such as "SEPA transfer". */
    NEUTRAL(""),
    DEBIT("debit|dbit|dr|db|d|out|outgoing|sent|-"),
    CREDIT("credit|crdt|cr|c|in|incoming|received|\\+"),
    DEPOSIT("deposit"),
    WITHDRAWAL("withdrawal|payout"),
    RETURN("return(ed)?|reversal|refund|chargeback"),
    MANUAL("manual"),
    CHARGE("(monthly)?(account|service|maintenance)?(fees?|charges?)|chrg|chg|commission"),
    INTEREST("interest"),
    OPENING("(opening|beginning|starting|previous)balance(asof|asat|on)?[\\d/-]*|(balance)?broughtforward"),
    CLOSING("(closing|ending|final|new)balance(asof|asat|on)?[\\d/-]*|balance|(balance)?carriedforward"),
    TOTAL("(sub|grand|net)?totals?|sum|summe"),
    TOTAL_DEBITS("total(debits?|withdrawals|out)"),
    TOTAL_CREDITS("total(credits?|deposits|in)"),
    UNKNOWN(".*");

    private static final Pattern FILLER = Pattern.compile("\\b(credit transfer|transfer|trf|tfr|wire|ach|sepa|swift|" +
        "bacs|chaps|faster|instant|direct|domestic|international|payment|bank|batch)\\b|[\\h:.]");

    private final Pattern spellings;

    Word(final String spellings)
    {
        this.spellings = Pattern.compile(spellings);
    }

    static Word of(final String text)
    {
        final String key = FILLER.matcher(text.toLowerCase(Locale.ROOT).replace('_', ' ')).replaceAll("");
        return Stream.of(values()).filter(word -> word.spellings.matcher(key).matches()).findFirst().orElse(UNKNOWN);
    }

    /** Whether its row is a balance or a total, and so moves nothing. */
    boolean isSummary()
    {
        return OPENING == this || CLOSING == this || TOTAL == this || TOTAL_DEBITS == this || TOTAL_CREDITS == this;
    }
}

package io.gavel.bank;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a column of a statement says, and the names that banks give it. */
enum Column
{
    REFERENCE("ref|reference|referenz"),
    /** Stands in for the reference where the file has none. */
    OTHER_REFERENCE("(payment|transaction|customer|bank|your|our)ref(erence)?|ref(erence)?(no|number|id)|" +
        "endtoendid|(transaction|tx)(id|hash)"),
    AMOUNT("(transaction|gross)?amount|amt|gross|quantity|betrag"),
    DEBIT("(debit|withdrawal)s?(amount)?|(paid|money)out|soll"),
    CREDIT("(credit|deposit)s?(amount)?|(paid|money)in|haben"),
    CHARGE("(bank)?charges?|(bank|network)fees?|fees|commission"),
    /** The venue's in a file with its payment ids, and else the bank's. */
    FEE("fee"),
    NET("net(amount)?"),
    BALANCE("(running)?bal(ance)?|saldo"),
    ASSET("asset|currency(code)?|ccy|symbol|coin|währung"),
    KIND("kind|(transaction|entry)?type|direction|(creditdebit|debitcredit|cdtdbt|drcr|crdr|dc|cd)(ind|indicator)?"),
    STATUS("(payment|transaction|booking)?(status|state)"),
    REVERSAL("(reversal|rvsl)(ind|indicator)?|reversed|returned"),
    PAYMENT_ID("paymentid"),
    ACCOUNT("account(id)?"),
    TRADER("trader"),
    CLIENT_ID("clientid"),
    ADDRESS("address"),
    TAG("tag"),
    ASSET_VERSION("assetversion"),
    DATE("(booking|value|posting|posted|post|transaction|entry|settlement)?date|datetime|timestamp|datum|" +
        "buchungstag|valuta"),
    /** Free text, which is searched for words such as "returned". */
    TEXT("(transaction)?(description|details)|memo|narrative|notes?|comments?|remarks?|text|purpose|particulars|" +
        "remittanceinformation|verwendungszweck|buchungstext"),
    /** Says nothing of how much has moved, which way, or whether it has. */
    HARMLESS("(counterparty|beneficiary|payee|payer|sender|recipient)(name|iban|account)?|name|iban|bic|sortcode|" +
        "account(name|number)|time"),
    /** The user has said that it changes nothing. */
    IGNORED("(?!)"),
    UNKNOWN(".*");

    static final List<Column> OF_MONEY = List.of(AMOUNT, DEBIT, CREDIT, CHARGE, FEE, NET, BALANCE);

    private final Pattern names;

    Column(final String names)
    {
        this.names = Pattern.compile(names);
    }

    static Column of(final String name)
    {
        final String key = key(name);
        return Stream.of(values()).filter(column -> column.names.matcher(key).matches()).findFirst().orElse(UNKNOWN);
    }

    /** A name without its case, spaces and punctuation. */
    static String key(final String name)
    {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\h_./:-]", "");
    }
}

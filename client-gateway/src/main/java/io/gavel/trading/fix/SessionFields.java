package io.gavel.trading.fix;

import quickfix.FieldException;
import quickfix.field.DeliverToCompID;
import quickfix.field.EncryptMethod;
import quickfix.field.SessionRejectReason;
import quickfix.field.TargetCompID;

import java.util.List;
import java.util.Optional;

/** Refuses the fields of a header, a trailer or a Logon that ask for what the gateway does not do. */
final class SessionFields
{
    private static final String NO_VALUE = "";
    private static final String USE_TLS = "use TLS in its place";
    private static final String ASK_OPERATOR = "ask the operator for a new password";
    private static final String STANDARD_ONLY = "only the standard's messages are served";
    private static final List<Rule> HEADER = List.of(
        new Rule(90, NO_VALUE, USE_TLS), new Rule(91, NO_VALUE, USE_TLS),
        new Rule(212, NO_VALUE, "leave it out"), new Rule(213, NO_VALUE, "leave it out"),
        new Rule(1128, "9", "expected 9, for FIX 5.0 SP2"), new Rule(1129, NO_VALUE, STANDARD_ONLY),
        new Rule(89, NO_VALUE, USE_TLS), new Rule(93, NO_VALUE, USE_TLS));
    private static final List<Rule> LOGON = List.of(
        new Rule(98, "0", USE_TLS), new Rule(1400, "0", USE_TLS),
        new Rule(1401, NO_VALUE, USE_TLS), new Rule(1402, NO_VALUE, USE_TLS), new Rule(925, NO_VALUE, ASK_OPERATOR),
        new Rule(1403, NO_VALUE, ASK_OPERATOR), new Rule(1404, NO_VALUE, ASK_OPERATOR),
        new Rule(1408, NO_VALUE, STANDARD_ONLY), new Rule(1409, "0", "expected 0, for an active session"));

    /** A tag may be left out, or have the one value that is allowed. */
    private record Rule(int tag, String allowed, String advice)
    {
    }

    private SessionFields()
    {
    }

    /** Why a message can't be taken; empty where it can. */
    static Optional<FieldException> refusal(final Incoming message)
    {
        final Fields header = message.header();
        final String destination = header.text(DeliverToCompID.FIELD);
        if (destination != null && !destination.equals(header.text(TargetCompID.FIELD)))
        {
            return refusal(DeliverToCompID.FIELD, "the venue passes nothing on");
        }
        final Optional<FieldException> ofHeader = refusal(header, HEADER);
        final boolean isLogon = message.body().has(EncryptMethod.FIELD);
        return ofHeader.isEmpty() && isLogon ? refusal(message.body(), LOGON) : ofHeader;
    }

    private static Optional<FieldException> refusal(final Fields fields, final List<Rule> rules)
    {
        for (final Rule rule : rules)
        {
            if (!rule.allowed.equals(fields.text(rule.tag, rule.allowed)))
            {
                return refusal(rule.tag, rule.advice);
            }
        }
        return Optional.empty();
    }

    private static Optional<FieldException> refusal(final int tag, final String advice)
    {
        final String name = FixVersion.FIX50SP2.transportDictionary().getFieldName(tag);
        return Optional.of(new FieldException(
            SessionRejectReason.VALUE_IS_INCORRECT, name + " (" + tag + ") is not supported: " + advice, tag));
    }
}

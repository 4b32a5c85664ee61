package io.gavel.engine.admin;

import io.gavel.engine.participant.Participant;
import io.gavel.schema.*;

/** Who may do what. */
public final class Permissions
{
    private Permissions()
    {
    }

    /**
     * Operators may send every admin command, risk officers those that bound or stop trading, traders those on API
     * keys, kill switches and transfers, each for what is their own. Everybody may change his own password.
     */
    public static boolean mayCommand(final Role role, final int templateId)
    {
        return switch (templateId)
        {
            case KillDecoder.TEMPLATE_ID, ReleaseDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.RISK_OFFICER == role || Role.TRADER == role;
            case SetLimitDecoder.TEMPLATE_ID, SetAccountStatusDecoder.TEMPLATE_ID, HaltDecoder.TEMPLATE_ID,
                ResumeTradingDecoder.TEMPLATE_ID, CancelOrdersDecoder.TEMPLATE_ID, HashStateDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.RISK_OFFICER == role;
            case AddApiKeyDecoder.TEMPLATE_ID, RevokeApiKeyDecoder.TEMPLATE_ID, TransferDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.TRADER == role;
            case SetPasswordDecoder.TEMPLATE_ID -> true;
            default -> Role.OPERATOR == role;
        };
    }

    /** Whether a role may enter, change and cancel orders. */
    public static boolean mayTrade(final Role role)
    {
        return Role.TRADER == role || Role.OPERATOR == role || Role.GATEWAY == role;
    }

    /** Whether the sender may act for a participant, null for one who is not there: a gateway, for enabled traders. */
    public static RejectReason checkActingFor(final Participant participant, final Participant sender)
    {
        return participant == sender ? RejectReason.NONE :
            Role.GATEWAY != sender.role() ? RejectReason.NOT_PERMITTED :
            null == participant ? RejectReason.UNKNOWN_PARTICIPANT :
            Role.TRADER == participant.role() && !participant.isDisabled() ?
                RejectReason.NONE : RejectReason.NOT_PERMITTED;
    }

    /** Whether a role sees every account, order and participant. */
    public static boolean seesAll(final Role role)
    {
        return Role.OPERATOR == role || Role.RISK_OFFICER == role;
    }

    /** Whether a role sees accounts and orders at all. */
    public static boolean seesAccounts(final Role role)
    {
        return Role.MARKET_DATA_READER != role;
    }
}

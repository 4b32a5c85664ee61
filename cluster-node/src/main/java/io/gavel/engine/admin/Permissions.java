package io.gavel.engine.admin;

import io.gavel.engine.participant.Participant;
import io.gavel.schema.*;
import io.gavel.schema.AddApiKeyDecoder;
import io.gavel.schema.AddDestinationDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CancelWithdrawalDecoder;
import io.gavel.schema.DecideWithdrawalDecoder;
import io.gavel.schema.EndReconciliationDecoder;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.HashStateDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.OnboardTraderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.RemoveDestinationDecoder;
import io.gavel.schema.ReportDepositDecoder;
import io.gavel.schema.ReportIdentityCheckDecoder;
import io.gavel.schema.ReportWithdrawalDecoder;
import io.gavel.schema.RequestWithdrawalDecoder;
import io.gavel.schema.RestateWithdrawalDecoder;
import io.gavel.schema.ResumeTradingDecoder;
import io.gavel.schema.RevokeApiKeyDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.schema.SetLimitDecoder;
import io.gavel.schema.SetPasswordDecoder;
import io.gavel.schema.TransferDecoder;
import io.gavel.venue.Roles;

/** Who may do what. */
public final class Permissions
{
    private Permissions()
    {
    }

    /**
     * Operators may send every admin command but a trader's own on withdrawals. Risk officers may send those that bound
     * or stop trading and withdrawals. Traders may send those on API keys, kill switches, transfers and withdrawals,
     * each for what is their own. Custodians and sign-up services have theirs. Everybody may change his own password.
     */
    public static boolean mayCommand(final Role role, final int templateId)
    {
        return switch (templateId)
        {
            case KillDecoder.TEMPLATE_ID, ReleaseDecoder.TEMPLATE_ID, RemoveDestinationDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.RISK_OFFICER == role || Role.TRADER == role;
            case SetLimitDecoder.TEMPLATE_ID, SetAccountStatusDecoder.TEMPLATE_ID, HaltDecoder.TEMPLATE_ID,
                ResumeTradingDecoder.TEMPLATE_ID, CancelOrdersDecoder.TEMPLATE_ID, HashStateDecoder.TEMPLATE_ID,
                DecideWithdrawalDecoder.TEMPLATE_ID -> Role.OPERATOR == role || Role.RISK_OFFICER == role;
            case AddApiKeyDecoder.TEMPLATE_ID, RevokeApiKeyDecoder.TEMPLATE_ID, TransferDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.TRADER == role;
            case AddDestinationDecoder.TEMPLATE_ID, RequestWithdrawalDecoder.TEMPLATE_ID,
                CancelWithdrawalDecoder.TEMPLATE_ID -> Role.TRADER == role;
            case ReportDepositDecoder.TEMPLATE_ID, ReportWithdrawalDecoder.TEMPLATE_ID,
                RestateWithdrawalDecoder.TEMPLATE_ID, EndReconciliationDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.CUSTODIAN == role;
            case OnboardTraderDecoder.TEMPLATE_ID, ReportIdentityCheckDecoder.TEMPLATE_ID ->
                Role.OPERATOR == role || Role.ONBOARDING == role;
            case SetPasswordDecoder.TEMPLATE_ID -> true;
            default -> Role.OPERATOR == role;
        };
    }

    /** Whether a role may enter, change and cancel orders. */
    public static boolean mayTrade(final Role role)
    {
        return Role.TRADER == role || Role.OPERATOR == role || Role.GATEWAY == role;
    }

    /**
     * Whether the sender may act for a participant, null for one who is not there. A gateway may, for traders and
     * outside systems that are enabled.
     */
    public static RejectReason checkActingFor(final Participant participant, final Participant sender)
    {
        return participant == sender ? RejectReason.NONE :
            Role.GATEWAY != sender.role() ? RejectReason.NOT_PERMITTED :
            null == participant ? RejectReason.UNKNOWN_PARTICIPANT :
            (Role.TRADER == participant.role() || Roles.isOutsideSystem(participant.role())) &&
                !participant.isDisabled() ? RejectReason.NONE : RejectReason.NOT_PERMITTED;
    }

    /** Whether a role sees every account, order and participant. */
    public static boolean seesAll(final Role role)
    {
        return Role.OPERATOR == role || Role.RISK_OFFICER == role;
    }

    /** Whether a role sees accounts and orders at all. */
    public static boolean seesAccounts(final Role role)
    {
        return Role.MARKET_DATA_READER != role && !Roles.isOutsideSystem(role);
    }
}

package io.gavel.ops.console;

import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.gateway.republish.ApiException;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;

import java.util.List;

/** What changes who may log on, and as what. */
final class ParticipantActions
{
    private static final String AGAIN = Field.PASSWORD + "-again";

    private ParticipantActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            // The venue lets a risk officer change no password but his own.
            new Action("password", "Change the password", Role.RISK_OFFICER,
                List.of(Field.text(Field.PASSWORD, "New password", ""), Field.text(AGAIN, "Again", "")),
                ParticipantActions::password),
            new Action("disable", "Disable", Role.OPERATOR, List.of(), ParticipantActions::disable),
            new Action("enable", "Enable", Role.OPERATOR, List.of(), ParticipantActions::enable),
            new Action("role", "Change the role", Role.OPERATOR,
                List.of(Field.choice("role", "Role", (Object[])Role.values()),
                Field.text("of", "Reads the executions of", "for a drop copy reader only")), ParticipantActions::role));
    }

    private static Plan password(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        final String password = call.secret(Field.PASSWORD);
        if (!password.equals(call.secret(AGAIN)))
        {
            throw ApiException.invalidParameter("the two passwords differ");
        }
        return new Plan(target.name() + " will have a new password.",
            List.of("Its sessions and console logons end. Its API keys and orders stay."), null, () ->
        {
            call.done(call.operator().setPassword(target.participantId(), password.toCharArray()));
            return done(call, target, " has a new password.");
        });
    }

    private static Plan disable(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        return new Plan(target.name() + " will be locked out.",
            List.of("Its sessions end, and those of its drop copy readers.", "Its API keys are revoked for good.",
            "Its open orders are cancelled."), "disable " + target.name(), () ->
        {
            call.done(call.operator().disableParticipant(target.participantId()));
            return done(call, target, " is disabled.");
        });
    }

    private static Plan enable(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        return new Plan(target.name() + " may log on again.", List.of("Its password is the one that it had."), null,
            () ->
        {
            call.done(call.operator().enableParticipant(target.participantId()));
            return Call.verified(!RiskActions.participant(call).isDisabled(), target.name() + " may log on again.");
        });
    }

    private static Plan role(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        final Role role = call.choice("role", Role.class);
        final int ofId = role == Role.DROP_COPY_READER ?
            RiskActions.participant(call, "of").participantId() : GavelOperator.NO_PARTICIPANT;
        return new Plan(target.name() + " will be " + role + ", and no longer " + target.role() + ".",
            List.of("Its sessions end, and its API keys are revoked.",
            "Its open orders are cancelled if that role may not trade."), "change " + target.name(), () ->
        {
            call.done(call.operator().setRole(target.participantId(), role, ofId));
            return done(call, target, " is " + role + ".");
        });
    }

    // The venue keeps the session that sent the command, but the person's other browsers share it.
    private static String done(final Call call, final Participant target, final String predicate)
    {
        if (!target.name().equals(call.person().name()))
        {
            return target.name() + predicate;
        }
        call.person().revoke();
        return target.name() + predicate + " You are logged off.";
    }
}

package io.gavel.ops.console;

import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.AccessChanges;
import io.gavel.ops.action.Party;
import io.gavel.ops.action.TermsChanges;
import io.gavel.ops.action.StaffChanges;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;

import java.util.List;

/** What changes who may log on, and as what. */
final class ParticipantActions
{
    static final String AGAIN = Field.PASSWORD + "-again";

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
            new Action("lei", "Set the LEI", Role.OPERATOR,
                List.of(Field.text("lei", "LEI", "20 letters or digits, or none")),
                call -> call.plan(TermsChanges.lei(who(call), call.text("lei")), null, outcome -> outcome)),
            new Action("required-terms", "Require terms", Role.OPERATOR,
                List.of(Field.text("terms", "Terms of each order", TermsChanges.TERMS_FORM)),
                call -> call.plan(TermsChanges.require(who(call), call.text("terms")), null, outcome -> outcome)),
            new Action("reset-factor", "Reset the second factors", Role.OPERATOR, List.of(),
                ParticipantActions::resetFactor),
            new Action("role", "Change the role", Role.OPERATOR,
                List.of(Field.choice("role", "Role", (Object[])Role.values()),
                Field.text("of", "Reads the executions of", "for a drop copy reader only")), ParticipantActions::role));
    }

    private static Party who(final Call call)
    {
        return Party.of(RiskActions.participant(call));
    }

    private static Plan password(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        return call.plan(AccessChanges.password(Party.of(target), newPassword(call).toCharArray()), null,
            outcome -> done(call, target, outcome));
    }

    /** The one that was typed twice. */
    static String newPassword(final Call call)
    {
        final String password = call.secret(Field.PASSWORD);
        ApiException.check(password.equals(call.secret(AGAIN)), "the two passwords differ");
        return password;
    }

    private static Plan disable(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        return call.plan(AccessChanges.disable(Party.of(target)), "disable " + target.name(),
            outcome -> done(call, target, outcome));
    }

    private static Plan enable(final Call call)
    {
        return call.plan(AccessChanges.enable(Party.of(RiskActions.participant(call))), null,
            outcome -> Call.verified(!RiskActions.participant(call).isDisabled(), outcome));
    }

    private static Plan resetFactor(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        return call.plan(StaffChanges.resetFactor(Party.of(target)), "reset " + target.name(), outcome -> outcome);
    }

    private static Plan role(final Call call)
    {
        final Participant target = RiskActions.participant(call);
        final Role role = call.choice("role", Role.class);
        final Party of = call.has("of") ? Party.of(RiskActions.participant(call, "of")) : null;
        return call.plan(AccessChanges.role(Party.of(target), role, of), "change " + target.name(),
            outcome -> done(call, target, outcome), "It is " + target.role() + " now.");
    }

    // The venue keeps the session that sent the command, but the person's other browsers share it.
    private static String done(final Call call, final Participant target, final String outcome)
    {
        if (!target.name().equals(call.person().name()))
        {
            return outcome;
        }
        call.person().revoke();
        return outcome + " You are logged off.";
    }
}

package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.LogonKind;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What changes how staff log on. */
public final class StaffChanges
{
    private StaffChanges()
    {
    }

    public static Staff list(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.operator().staff().list());
    }

    public static Change kind(final Party who, final LogonKind kind)
    {
        return new Change(who.name() + " will log on as " + kind + ".",
            List.of("Its passes end, and its second factor or its link to the provider is forgotten."), actor ->
            {
                final int id = (int)who.lookup().id(actor.client());
                require(id != actor.client().participantId() || !find(id, actor).needsPass(),
                    "another operator must change how you log on");
                actor.send(operator -> operator.staff().setKind(id, kind));
                return new Outcome(Output.object().put("participantId", id).put("kind", kind.name()),
                    who.name() + " logs on as " + kind);
            });
    }

    public static Change resetFactor(final Party who)
    {
        return new Change(who.name() + " will have no second factor.",
            List.of("Its passes end.", "Whoever has its password can enrol the next one."), actor ->
            {
                final int id = (int)who.lookup().id(actor.client());
                final long factorId = find(id, actor).factorId();
                require(factorId != 0, who.name() + " has no second factor");
                require(id != actor.client().participantId(), "another operator must reset your second factor");
                actor.send(operator -> operator.staff().setFactor(id, factorId, 0));
                return new Outcome(Output.object().put("participantId", id).put("hasFactor", false),
                    who.name() + " has no second factor: whoever has the password can enrol the next one");
            });
    }

    public static Change demand()
    {
        return new Change("All staff will need a second factor or single sign-on.",
            List.of("Sessions that people have opened with a password end."), actor ->
            {
                final List<StaffLogon> all =
                    list(actor.client()).logons().stream().filter(each -> !each.isDisabled()).toList();
                final List<String> cutOff = withoutFactor(all, LogonKind.PERSON);
                final List<String> exempt = withoutFactor(all, LogonKind.SERVICE, LogonKind.EMERGENCY);
                require(!withoutFactor(all, LogonKind.CONSOLE).isEmpty(),
                    "no console could let staff in: name one by ./gavel staff logon NAME CONSOLE --why TEXT");
                require(!withoutFactor(all, LogonKind.EMERGENCY).isEmpty(),
                    "nobody could act while the console is down: run ./gavel staff logon NAME EMERGENCY --why TEXT");
                require(!cutOff.contains(VenueFile.OPERATOR), "the venue's own programs log on as operator: " +
                    "exempt it by ./gavel staff logon operator SERVICE --why TEXT, or disable it");
                actor.send(operator -> operator.staff().demand(true));
                final ObjectNode document = Output.object().put("demanded", true);
                exempt.forEach(document.putArray("exempt")::add);
                cutOff.forEach(document.putArray("mustEnrol")::add);
                return new Outcome(document, "staff need a second factor or single sign-on; exempt: " +
                    String.join(", ", exempt) + (cutOff.isEmpty() ? "" : "; must enrol: " + String.join(", ", cutOff)));
            });
    }

    public static Change endDemand()
    {
        return Change.of("A password will be enough for staff without a second factor.", List.of(),
            operator -> operator.staff().demand(false), new Outcome(Output.object().put("demanded", false),
            "a password is enough for staff without a second factor"));
    }

    private static List<String> withoutFactor(final List<StaffLogon> all, final LogonKind... kinds)
    {
        return all.stream().filter(each -> each.factorId() == 0 && List.of(kinds).contains(each.kind()))
            .map(StaffLogon::name).toList();
    }

    private static StaffLogon find(final int id, final Change.Actor actor) throws InterruptedException
    {
        return list(actor.client()).logons().stream().filter(each -> each.participantId() == id).findAny()
            .orElseThrow(() -> new CommandFailure("participant " + id + " is no operator or risk officer"));
    }

    private static void require(final boolean isSo, final String otherwise)
    {
        if (!isSo)
        {
            throw new CommandFailure(otherwise);
        }
    }
}

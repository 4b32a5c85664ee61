package io.gavel.ops.action;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.GavelOperator;
import io.gavel.client.OnboardingDesk;
import io.gavel.ops.cli.Output;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.schema.Role;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What changes who may log on, and as what. */
public final class AccessChanges
{
    private static final String NAME_STAYS = "The name stays in the venue's log for good.";

    private AccessChanges()
    {
    }

    /** Lets somebody log on. {@code of} is as for {@link #role}. */
    public static Change add(final String name, final char[] password, final Role role, final Party of)
    {
        checkRole(role, of != null);
        return new Change(name + " will be added as a " + role + ".", List.of(NAME_STAYS), actor ->
        {
            final int ofId = of == null ? GavelOperator.NO_PARTICIPANT : id(of, actor);
            final long id = actor.send(operator -> operator.addParticipant(name, password, role, ofId));
            return new Outcome(document((int)id).put("name", name).put("role", role.name())
                .put("ofParticipantId", of == null ? null : ofId), "participant " + id + " " + name + " may log on");
        });
    }

    /** Adds a trader, his account and his first key by one command, as a sign-up service does. */
    public static Change addTrader(final String name, final ApiKey key)
    {
        return new Change("The trader " + name + " will be added, with an account and an API key.",
            List.of(KeyChanges.rights(key), "The account can't trade or withdraw until it is verified.", NAME_STAYS),
            actor ->
        {
            final CompletableFuture<AdminReport> answer = actor.operator().onboard(name, key);
            actor.answers().resultOf(answer);
            final long accountId = OnboardingDesk.accountId(answer.join());
            return new Outcome(document(OnboardingDesk.participantId(answer.join())).put("name", name)
                .put("accountId", accountId).put("apiKey", key.keyId()), "the trader " + name + " has account " +
                accountId + " and the key " + key.keyId() + ". The account is PENDING: verify it to let him trade");
        });
    }

    public static Change password(final Party who, final char[] password)
    {
        return new Change(who.name() + " will have a new password.",
            List.of("Its sessions and console logons end. Its API keys and orders stay."), actor ->
        {
            final int id = id(who, actor);
            actor.send(operator -> operator.setPassword(id, password));
            return new Outcome(document(id).put("passwordChanged", true),
                who.name() + " has a new password: put it into the files and contexts that hold the old one");
        });
    }

    public static Change disable(final Party who)
    {
        return new Change(who.name() + " will be locked out.",
            List.of("Its sessions end, and those of its drop copy readers.", "Its API keys are revoked for good.",
            "Its open orders are cancelled."), actor ->
        {
            final int id = id(who, actor);
            actor.send(operator -> operator.disableParticipant(id));
            return new Outcome(document(id).put("disabled", true), who.name() + " is disabled");
        });
    }

    public static Change enable(final Party who)
    {
        return new Change(who.name() + " may log on again.", List.of("Its password is the one that it had."), actor ->
        {
            final int id = id(who, actor);
            actor.send(operator -> operator.enableParticipant(id));
            return new Outcome(document(id).put("disabled", false), who.name() + " may log on again");
        });
    }

    /** Gives another role. {@code of} is whose orders a drop copy reader reads, and null for any other role. */
    public static Change role(final Party who, final Role role, final Party of)
    {
        checkRole(role, of != null);
        return new Change(who.name() + " will be " + role + ".",
            List.of("Its sessions end, and its API keys are revoked.",
            "Its open orders are cancelled if that role may not trade."), actor ->
        {
            final int id = id(who, actor);
            final int ofId = of == null ? GavelOperator.NO_PARTICIPANT : id(of, actor);
            actor.send(operator -> operator.setRole(id, role, ofId));
            return new Outcome(document(id).put("role", role.name()).put("ofParticipantId", of == null ? null : ofId),
                who.name() + " is " + role);
        });
    }

    /** A drop copy reader reads the orders of one participant, and no other role does. */
    public static void checkRole(final Role role, final boolean readsAnother)
    {
        if (readsAnother != (role == Role.DROP_COPY_READER))
        {
            throw new IllegalArgumentException(
                role + (readsAnother ? " takes no" : " needs a") + " participant whose orders it reads (--of)");
        }
    }

    private static int id(final Party who, final Change.Actor actor) throws InterruptedException
    {
        return (int)who.lookup().id(actor.client());
    }

    private static ObjectNode document(final int participantId)
    {
        return Output.object().put("participantId", participantId);
    }
}

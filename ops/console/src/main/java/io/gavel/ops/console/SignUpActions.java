package io.gavel.ops.console;

import io.gavel.client.DirectoryPage;
import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.AccessChanges;
import io.gavel.ops.action.KeyChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.Action.Plan;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.keys.FirstKey;
import io.gavel.trading.keys.NewKey;

import java.util.List;

/**
 * Adds traders, custodians and API keys. Each action is one command of the venue.
 *
 * @param sealingKey what new secrets are encrypted with; null to ask the client gateways of the venue's file.
 */
record SignUpActions(VenueFile venue, String sealingKey)
{
    private static final String NAME_FORM = "1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'";
    private static final Field NAME = Field.text("name", "Name", NAME_FORM);
    private static final Field RIGHTS = Field.choice("rights", "The key may", KeyRights.TRADE, KeyRights.READ);
    private static final Field WITHDRAW = Field.choice("withdraw", "It may also withdraw", Answer.NO, Answer.YES);
    private static final Field ADDRESSES = Field.text("addresses", "From these addresses", "empty for all");

    private enum Answer
    {
        NO, YES
    }

    List<Action> all()
    {
        return List.of(
            new Action("add-trader", "Add a trader", Role.OPERATOR, List.of(NAME, RIGHTS, WITHDRAW, ADDRESSES),
                this::addTrader),
            new Action("add-key", "Add a key", Role.OPERATOR, List.of(RIGHTS, WITHDRAW, ADDRESSES), this::addKey),
            new Action("add-custodian", "Add a custodian", Role.OPERATOR, List.of(NAME,
                Field.text(Field.PASSWORD, "Password of its program", "empty where staff pays by hand"),
                Field.text(ParticipantActions.AGAIN, "Again", "")), SignUpActions::addCustodian));
    }

    private Plan addTrader(final Call call) throws InterruptedException
    {
        final String name = newName(call);
        return call.plan(AccessChanges.addTrader(name, newKey(call, FirstKey.NO_OWNER).key()), "add " + name,
            outcome -> outcome);
    }

    private Plan addKey(final Call call) throws InterruptedException
    {
        final Participant owner = RiskActions.participant(call);
        return call.plan(KeyChanges.add(owner.name(), newKey(call, owner.participantId()).key()),
            "key for " + owner.name(), outcome -> outcome);
    }

    private static Plan addCustodian(final Call call)
    {
        final String name = newName(call);
        final boolean hasPassword = call.has(Field.PASSWORD) || call.has(ParticipantActions.AGAIN);
        final String password = hasPassword ? ParticipantActions.newPassword(call) : Secrets.random();
        return call.plan(AccessChanges.add(name, password.toCharArray(), Role.CUSTODIAN, null), "add " + name,
            outcome -> "The custodian " + name + " is added. Name it in an asset's funding terms.", hasPassword ?
            "Whoever has its password can book payments of its assets." : "Nobody will know its password.");
    }

    private static String newName(final Call call)
    {
        final String name = call.text(NAME.name());
        ApiException.check(name.matches("[a-zA-Z0-9._-]{1,32}"), "name: expected " + NAME_FORM);
        ApiException.check(Call.await(call.client().directory().participants(name, DirectoryPage.NO_CURSOR)).rows()
            .stream().noneMatch(each -> each.name().equalsIgnoreCase(name)), "the name " + name + " is taken");
        return name;
    }

    private NewKey newKey(final Call call, final int ownerId) throws InterruptedException
    {
        final KeyRights rights = call.choice(RIGHTS.name(), KeyRights.class);
        final boolean mayWithdraw = call.choice(WITHDRAW.name(), Answer.class) == Answer.YES;
        final NewKey made = NewKey.hmac(
            sealingKey == null ? askSealingKey() : sealingKey, ownerId, rights, null, call.words(ADDRESSES.name()));
        call.showOnce("API key", made.key().keyId());
        call.showOnce("Secret", made.secret());
        return mayWithdraw ? made.withdrawing() : made;
    }

    private String askSealingKey() throws InterruptedException
    {
        final String fault = venue.clientGateway() == null ?
            "the venue's file names none by gavel.client.gateway.url" : "none answers at " + venue.clientGateway();
        return KeyChanges.sealingKey(venue).orElseThrow(() -> new CommandFailure(
            "a new key needs a client gateway, and " + fault + ". Mend that, or give the console --sealing-key"));
    }
}

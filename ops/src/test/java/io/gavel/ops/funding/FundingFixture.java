package io.gavel.ops.funding;

import io.gavel.ops.Run;
import io.gavel.ops.cli.VenueOptions;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Gives commands to a venue with the custodian bank, the risk officer rita, and the traders house and alice. */
abstract class FundingFixture
{
    static final String ALICE = " --participant alice";
    static final String BANK = " --participant bank --why test";
    /** What the first terms of an asset must say. */
    static final String FIRST = " --approval-above none --custodian-day-limit none --one-person";

    private static final String MARKET = """
        assets: [{symbol: USD, decimals: 2}, {symbol: AAPL, decimals: 0}]
        instruments: [{symbol: AAPL, tick: 0.01, lot: 1}]
        participants: [{name: house}, {name: alice}, {name: bank, role: CUSTODIAN}, {name: rita, role: RISK_OFFICER}]
        accounts: [{name: house}, {name: alice}]
        feeAccount: house
        onePerson: true
        funding:
          - {asset: USD, custodian: bank, minimum: 10, fee: 1, approvalAbove: 500, custodianDayLimit: none,
             destinationWait: 0}
        """;

    @TempDir
    Path folder;
    private VenueOptions.Connector connector;
    private String options;
    // Those of house and alice, for which @house and @alice stand in commands.
    private final List<String> accountIds = new ArrayList<>(List.of("", ""));

    /** Everybody has the same password. */
    void connect(final VenueOptions.Connector newConnector, final String members, final String password)
        throws IOException
    {
        connector = newConnector;
        for (final String name : List.of("house", "alice", "bank", "rita"))
        {
            Files.writeString(folder.resolve(name + ".password"), password);
        }
        options = " --connection 3 --members " + members + " --password-file " + folder.resolve("alice.password");
    }

    void applyMarket() throws IOException
    {
        done("apply " + Files.writeString(folder.resolve("market.yaml"), MARKET) + " --secrets " + folder);
        accountIds.set(0, run("account show --json --participant house").json().path("accountId").asString());
        accountIds.set(1, run("account show --json" + ALICE).json().path("accountId").asString());
    }

    private String withIds(final String text)
    {
        return text.replace("@house", accountIds.get(0)).replace("@alice", accountIds.get(1));
    }

    /** Gives alice a key that may withdraw, the destination token-1, and 1000 USD. */
    void fundAlice() throws IOException, GeneralSecurityException
    {
        done("key new --withdraw --ed25519 " + publicKey() + ALICE);
        done("funding destination add USD token-1" + ALICE);
        done("funding deposit @alice 1000 USD --reference wire-1" + BANK);
    }

    Path publicKey() throws IOException, GeneralSecurityException
    {
        return Files.writeString(folder.resolve("public.pem"), "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder()
            .encodeToString(KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded()) +
            "\n-----END PUBLIC KEY-----\n");
    }

    /** Gives the id of alice's new withdrawal. */
    String withdraw(final String amount, final String clientId) throws IOException
    {
        return run("funding withdraw " + amount + " USD token-1 --json --id " + clientId + ALICE).json()
            .path("paymentId").stringValue(null);
    }

    Run run(final String line)
    {
        return Run.connected(connector,
            Run.words(withIds(line) + options + (line.contains("--participant") ? "" : " --participant operator")));
    }

    /** What it prints, with single spaces. */
    String done(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), line + ": " + run);
        return run.out().strip().replaceAll(" +", " ");
    }

    void says(final String line, final String words)
    {
        final String printed = done(line);
        assertTrue(printed.contains(withIds(words)), line + ": " + printed);
    }

    void refused(final String line, final String words)
    {
        final Run run = run(line);
        assertTrue(run.status() != 0 && run.err().contains(words), line + ": " + run);
    }
}

package io.gavel.chaos.load;

import io.gavel.client.Account;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.ops.cli.VenueOptions.done;

/** A trader who withdraws by REST, and repeats each request whose answer he does not get. For any thread. */
public final class FundingTrader
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long POLL_MS = 100;
    private static final String WITHDRAWALS = "/v1/withdrawals";
    private static final String ADDRESS = "iban-1";

    private final GavelClient operator;
    private final SignedHttp http;
    private final long accountId;

    /** Adds the trader with an empty account, and registers his destination. */
    public FundingTrader(final LocalClientGateway gateway, final GavelClient operator) throws InterruptedException
    {
        this.operator = operator;
        final int id =
            (int)done(operator.operator().addParticipant("saver", Secrets.random().toCharArray(), Role.TRADER));
        accountId = done(operator.operator().addAccount(id));
        http = new SignedHttp(gateway.url(), gateway.addKeyToWithdraw(operator, id));
        final String destination = Output.object().put("asset", Shares.CURRENCY).put("address", ADDRESS).toString();
        // The gateway learns of the key a moment later.
        body(new Patience(PATIENCE, POLL_MS).poll(
            () -> send("POST", "/v1/destinations", "", destination), reply -> reply.status() != 401));
    }

    public long accountId()
    {
        return accountId;
    }

    /** Gives the payment id. */
    public String withdraw(final String clientId, final int amount) throws InterruptedException
    {
        return body(request(clientId, amount)).path("paymentId").asString();
    }

    /** The code of the error; empty where the request is accepted. */
    public String refusalOfRequest(final String clientId, final int amount) throws InterruptedException
    {
        return request(clientId, amount).body().path("code").asString();
    }

    /** The same for a cancel. */
    public String refusalOfCancel(final String paymentId) throws InterruptedException
    {
        return send("DELETE", WITHDRAWALS + "/" + paymentId, "", "").body().path("code").asString();
    }

    private SignedHttp.Reply request(final String clientId, final int amount) throws InterruptedException
    {
        return send("POST", WITHDRAWALS, "", Output.object().put("clientId", clientId).put("asset", Shares.CURRENCY)
            .put("amount", Integer.toString(amount)).put("address", ADDRESS).toString());
    }

    public void awaitDeposit(final String reference, final PaymentStatus status) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(() -> deposits().contains(reference + " " + status),
            () -> new IllegalStateException("the deposit " + reference + " did not become " + status));
    }

    public void awaitCompleted(final String paymentId) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(
            () -> isCompleted(body(send("GET", WITHDRAWALS + "/" + paymentId, "", ""))),
            () -> new IllegalStateException("the withdrawal " + paymentId + " was not completed"));
    }

    private static boolean isCompleted(final JsonNode withdrawal)
    {
        return PaymentStatus.COMPLETED.name().equals(withdrawal.path("status").asString());
    }

    /** The reference and the status of each, with a space between. */
    public List<String> deposits() throws InterruptedException
    {
        return all("deposits").stream()
            .map(each -> each.path("reference").asString() + " " + each.path("status").asString()).toList();
    }

    /** The payment id and the client id of each, with a space between. */
    public List<String> completedWithdrawals() throws InterruptedException
    {
        return all("withdrawals").stream().filter(FundingTrader::isCompleted)
            .map(each -> each.path("paymentId").asString() + " " + each.path("clientId").asString()).toList();
    }

    /** His balance, less what is held and what he owes. */
    public BigDecimal ownCash() throws InterruptedException
    {
        final Account.Balance cash = VenueOptions.await(operator.account(accountId)).balance(Shares.CURRENCY);
        return cash.available().subtract(cash.debt());
    }

    private List<JsonNode> all(final String name) throws InterruptedException
    {
        final List<JsonNode> all = new ArrayList<>();
        for (String cursor = "0"; cursor != null;)
        {
            final JsonNode page = body(send("GET", "/v1/" + name, "cursor=" + cursor, ""));
            page.path(name).forEach(all::add);
            cursor = page.path("next").stringValue(null);
        }
        return all;
    }

    private SignedHttp.Reply send(final String method, final String path, final String query, final String body)
        throws InterruptedException
    {
        return new Patience(PATIENCE, POLL_MS).poll(() -> http.send(method, path, query, body),
            reply -> !reply.isInDoubt() || "NOT_RECONCILED".equals(reply.body().path("code").asString()));
    }

    private static JsonNode body(final SignedHttp.Reply reply)
    {
        if (!reply.isOk())
        {
            throw new IllegalStateException("the client gateway answered " + reply.status() + ": " + reply.body());
        }
        return reply.body();
    }
}

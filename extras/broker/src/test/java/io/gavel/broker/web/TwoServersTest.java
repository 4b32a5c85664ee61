package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.gateway.projection.PostgresServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(90)
class TwoServersTest
{
    @Test
    void shouldShareTokensAndReconciliationsOnPostgres(@TempDir final Path directory) throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final String database = postgres.newSchema();
            try (ServedBroker first = new ServedBroker(directory, settings -> settings.database = database);
                BrokerServer second = BrokerServer.start(first.settings))
            {
                first.customer("carol", "1000");
                final String token = second.token(second.broker().customer("carol").orElseThrow()).join();
                first.fill(token, 1);

                eventually(() -> first.reporter.eventSeq() == first.sandbox.eventSeq());
                second.reconciler().reconcileWhatIsDue();
                first.server.reconciler().reconcileWhatIsDue();
                assertEquals(List.of(Reconciler.Outcome.AGREED, Reconciler.Outcome.AGREED),
                    second.reconciler().runs(Long.MAX_VALUE, 10).stream().map(run -> run.head().outcome()).toList());

                first.staff("PUT", "customers/carol/password", "{'password':'a new password'}").ok();
                assertEquals(401, first.call(token, "GET", "/v1/balances", "").status());
                assertEquals(404, first.staff("GET", "customers/nobody", "").status());
            }
        }
    }
}

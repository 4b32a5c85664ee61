package io.gavel.broker;

import io.gavel.broker.books.Books;
import io.gavel.broker.books.Custody;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Restore;
import io.gavel.broker.store.Database;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.venue.Epochs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The books are told of a restore as a session tells them, since the sandbox has no backups. */
class LostBustTest
{
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "0, 1, 'AAPL 10, USD 8999'", "0, 2, 'AAPL 10, USD 8999'", "0, 3, 'AAPL 10, USD 8999'",
        "1, 1, 'AAPL 8, USD 9279.28'", "1, 2, 'AAPL 8, USD 9279.28'", "2, 1, 'AAPL 5, USD 9599.6'"})
    void shouldBustATradeAsTheRestoreHasLeftIt(final int kept, final int lost, final String restored)
        {
        try (Firm firm = new Firm(Firm.sqlite(directory)))
        {
            firm.street.sell("AAPL", 10, "100.00").join();
            firm.start();
            final long alice = firm.customer("10000", 0);
            firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "100")), Order.Status.FILLED);
            firm.broker.close();

            try (Database database = new Database(Firm.sqlite(directory), UnaryOperator.identity()))
            {
                final Consumer<Consumer<Books>> write = work -> database.write(tables ->
                {
                    work.accept(new Books(tables, firm.settings()));
                    return null;
                }).join();
                final Omnibus place = database.read(tables -> Books.places(tables, Firm.HOME)).get(0);
                final long tradeId = place.execId();
                final List<Execution> changes = List.of(
                    change(tradeId + 1, "8", "90", "0.72"), change(tradeId + 2, "5", "80", "0.4"), bust(tradeId + 3));
                write.accept(books -> new Executions(books, Firm.HOME).book(changes.subList(0, kept + lost)));

                final Epochs epochs = new Epochs(place.venueId(), List.of()).then(1, tradeId + kept);
                write.accept(books -> new Restore(books, new Custody(books, Firm.HOME).omnibus()
                    .resumedIn(epochs, tradeId + kept, place.accountId())).resume(tradeId + kept));
                assertEquals(restored, balances(database, alice));

                write.accept(books -> new Executions(books, Firm.HOME).book(List.of(bust(epochs.id(tradeId + 4)))));
                assertEquals("AAPL 0, USD 10000", balances(database, alice));
            }
        }
    }

    private static Execution change(final long execId, final String quantity, final String price, final String fee)
    {
        return new Execution(
            execId, ExecType.TRADE_CORRECT, 1, 1, Firm.number(quantity), Firm.number(price), Firm.number(fee), "");
    }

    private static Execution bust(final long execId)
    {
        return new Execution(execId, ExecType.TRADE_CANCEL, 1, 1, BigDecimal.TEN, BigDecimal.TEN, BigDecimal.ZERO, "");
    }

    private static String balances(final Database database, final long customerId)
    {
        return database.read(
            tables -> tables.list(Balance.class, "SELECT * FROM balances WHERE account = ? ORDER BY asset", customerId))
            .stream().map(each -> each.asset() + " " + Firm.text(each.balance())).collect(Collectors.joining(", "));
    }
}

package io.gavel.gateway.outside;

import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.republish.Republisher;
import io.gavel.settings.GatewayConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.*;

/** Reading a file connects to nothing. */
class FeedsFileTest
{
    private static final String GOOD = """
        k.kind = kraken
        k.url = ws://127.0.0.1:1/v2
        k.symbols = *, XDG/USD = DOGE/USD
        b.kind = binance
        b.url = ws://127.0.0.1:1/ws
        b.snapshot.url = http://127.0.0.1:1/api/v3/depth
        b.symbols = BTCUSDT=BTC/USDT
        """;

    @TempDir
    private Path directory;

    @Test
    void shouldTakeSymbolsFromAListAndAFile() throws IOException
    {
        Files.writeString(directory.resolve("b.txt"), "# many of them\r\n\r\nPEPEUSDT = PEPE/USDT 10 0\r\n");
        Files.writeString(directory.resolve("k.txt"),
            IntStream.range(0, 5_000).mapToObj(i -> "S" + i).collect(Collectors.joining("\n")));

        final List<Feed.Config> venues =
            read("b.symbols.file=b.txt\nb.price.decimals=6\nk.symbols.file=k.txt").venues();

        assertEquals(List.of(new FeedSymbols.Entry("BTCUSDT", "BTC/USDT", 6, 8),
            new FeedSymbols.Entry("PEPEUSDT", "PEPE/USDT", 10, 0)), List.copyOf(venues.get(0).symbols().named()));
        assertEquals(5_001, venues.get(1).symbols().named().size());
        assertEquals("ETH/USD", venues.get(1).symbols().ours("ETH/USD"));
        assertThrows(IllegalArgumentException.class, () -> venues.get(1).symbols().ours("DOGE/USD"));
    }

    @Test
    void shouldTakeTheSymbolsThatVenuesHave() throws IOException
    {
        final List<Feed.Config> venues = read("b.symbols=１２３４５６, 1000000BOBUSDT, TUSDT=T/USDT, 币安人生USDT 4 1\n" +
            "k.symbols=AAPLx/USD, ACME$B, ACME+=ACME.WS, ACME==ACME.U, ACME#").venues();

        assertEquals("[１２３４５６ １２３４５６, 1000000BOBUSDT 1000000BOBUSDT, TUSDT T/USDT, 币安人生USDT 币安人生USDT, " +
            "AAPLx/USD AAPLx/USD, ACME$B ACME$B, ACME+ ACME.WS, ACME= ACME.U, ACME# ACME#]",
            venues.stream().flatMap(venue -> venue.symbols().named().stream())
                .map(entry -> entry.venueSymbol() + " " + entry.symbol()).toList().toString());
    }

    @Test
    void shouldNotCutTheSuffixOfAUsShareOff() throws IOException
    {
        Files.writeString(directory.resolve("k.txt"),
            "ACME#\nACME^# # rights\nACME-A#=ACME PRAWI\nACME PRB\nIBM#old\nF# old\n  # the end\n");

        assertEquals(List.of("ACME#", "ACME^#", "ACME PRAWI", "ACME PRB", "IBM", "F"),
            read("k.symbols=\nk.symbols.file=k.txt").venues().get(1).symbols().named().stream()
                .map(FeedSymbols.Entry::symbol).toList());
    }

    @Test
    void shouldListEachFeedWithoutItsAddress() throws IOException
    {
        final JsonNode feeds = GatewayRig.parse(new Feeds(read(""), new Republisher()).json()).get("feeds");

        assertEquals("{'venue':'B','kind':'binance','state':'CONNECTING','symbols':1,'staleSymbols':1,'stale':" +
            "['BTCUSDT'],'lagMs':null,'updates':0,'resyncs':0,'unfit':0,'failures':0,'problem':null," +
            "'problemTime':null,'withoutEffect':{}}", feeds.get(0).toString().replace('"', '\''));
        assertEquals("{\"feeds\":[]}", new Feeds(FeedsFile.NONE, new Republisher()).json());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        kind=kraken                 | key 'kind' names no venue
        all.kind=kraken             | key 'all.kind' is wrong: a venue's name
        K.kind=kraken               | is there twice
        x.url=ws://127.0.0.1:1      | x.kind is missing: expected one of binance,
        k.dept=10                   | k.dept is not known: expected one of depth, kind,
        k.price.decimals=2          | k.price.decimals is not known
        k.depth=11                  | k.depth is '11': expected one of [10, 25, 100, 500, 1000]
        k.url=                      | k.url is missing: expected an address that begins with wss:// or ws://
        k.url=http://127.0.0.1:1    | k.url is 'http://127.0.0.1:1'
        k.url=ws://a:b@127.0.0.1:1  | k.url has a user or a password
        k.silence.seconds=soon      | k.silence.seconds is 'soon': expected a whole number from 2 to 3600
        k.symbols=                  | k.symbols is missing
        k.symbols=A,B=A             | k.symbols is wrong: A is there twice
        k.symbols=btc               | k.symbols is wrong: 'btc' cannot be ours
        k.symbols.file=no.txt       | k.symbols.file cannot be read: NoSuchFile
        b.symbols=*                 | b.symbols is wrong: '*' is no symbol
        b.symbols=BTC/USDT          | write both names, as BTCUSDT=BTC/USDT
        k.symbols=A 2 8             | k.symbols is wrong: 'A 2 8' is no symbol
        k.symbols.file=feeds.properties | k.symbols.file is wrong in line 1
        b.quantity.decimals=13      | b.quantity.decimals is '13'
        """)
    void shouldRefuseByName(final String line, final String expected)
    {
        final String message = assertThrows(GatewayConfigurationException.class, () -> read(line)).getMessage();

        assertTrue(message.startsWith("feeds file " + directory) && message.contains(expected), message);
    }

    private FeedsFile read(final String more) throws IOException
    {
        return FeedsFile.read(Files.writeString(directory.resolve("feeds.properties"), GOOD + more));
    }
}

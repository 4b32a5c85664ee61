package io.gavel.benchmarks.feeds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.ops.cli.Output;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolConfig;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler;
import io.netty.handler.codec.http.websocketx.WebSocketClientProtocolHandler.ClientHandshakeStateEvent;
import java.io.IOException;
import java.net.URI;
import java.util.BitSet;
import org.HdrHistogram.Histogram;

/**
 * One client of the gateway's stream, with the quotes of all symbols. A quote stands for all updates of its symbol
 * since the last one, and each of those is timed from when it was due. For its event loop, where nothing else is said.
 */
final class QuoteClient extends SimpleChannelInboundHandler<TextWebSocketFrame>
{
    private static final int SYMBOLS_PER_REQUEST = 300;
    private static final String SYMBOL = "\"symbol\":\"" + MadeBooks.VENUE + ":S";
    private static final String BID_SIZE = "\"bidSize\":\"";

    private final int symbols;
    private final int intervalMs;
    private final int[] rounds;
    private final BitSet quoted = new BitSet();
    private final BitSet checked = new BitSet();
    private Channel channel;
    private Schedule schedule;
    private Histogram latencyUs = new Histogram(3);
    private long quotes;
    private long lastNs;
    private int wrongBooks;
    private volatile String failure;

    /** What came of one schedule. */
    record Count(Histogram latencyUs, long quotes, long lastNs, int wrongBooks)
    {
    }

    QuoteClient(final int symbols, final int intervalMs)
    {
        this.symbols = symbols;
        this.intervalMs = intervalMs;
        rounds = new int[symbols];
    }

    /** Any thread: connects and subscribes. */
    void connect(final EventLoop loop, final URI gateway)
    {
        final WebSocketClientProtocolConfig config = WebSocketClientProtocolConfig.newBuilder()
            .webSocketUri("ws://" + gateway.getAuthority() + "/v1/stream").generateOriginHeader(false)
            .withUTF8Validator(false).build();
        new Bootstrap().group(loop).channel(NioSocketChannel.class).handler(new ChannelInitializer<Channel>()
        {
            @Override
            protected void initChannel(final Channel made)
            {
                channel = made;
                made.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(1024),
                    new WebSocketClientProtocolHandler(config), QuoteClient.this);
            }
        }).connect(gateway.getHost(), gateway.getPort()).syncUninterruptibly();
    }

    /** Any thread: why it can't go on, or null. */
    String failure()
    {
        return failure;
    }

    boolean hasAllQuotes()
    {
        return symbols == quoted.cardinality();
    }

    void begin(final Schedule next)
    {
        schedule = next;
        latencyUs = new Histogram(3);
        quotes = 0;
    }

    boolean hasAllUpdates()
    {
        return schedule.updates() == latencyUs.getTotalCount();
    }

    /** Asks for the levels of each book, to compare them with the last round's. */
    void checkBooks()
    {
        subscribe("book.l2");
    }

    boolean hasAllBooks()
    {
        return symbols == checked.cardinality();
    }

    Count count()
    {
        return new Count(latencyUs.copy(), quotes, lastNs, wrongBooks);
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (ClientHandshakeStateEvent.HANDSHAKE_COMPLETE == event)
        {
            subscribe("book.l1");
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        failure = null == failure ? "the gateway has closed the stream" : failure;
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        failure = "the stream has failed: " + cause;
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final TextWebSocketFrame frame) throws IOException
    {
        final String text = frame.text();
        if (text.startsWith("{\"channel\":\"book.l1\"") && text.contains(BID_SIZE))
        {
            onQuote(text);
            return;
        }
        final JsonNode message = Output.JSON.readTree(text);
        if (message.has("bids"))
        {
            checked.set(index(text));
            wrongBooks += MadeBooks.isBook(message, index(text), schedule.lastRound()) ? 0 : 1;
        }
        else if (message.has("error"))
        {
            failure = "the gateway says " + text;
        }
    }

    private void onQuote(final String text)
    {
        final int index = index(text);
        final int round = MadeBooks.round(index, digits(text, BID_SIZE));
        lastNs = System.nanoTime();
        quoted.set(index);
        quotes++;
        if (round < rounds[index] || round > (null == schedule ? 0 : schedule.lastRound()))
        {
            failure = "a quote is older than the last, or was never sent: " + text;
            return;
        }
        while (rounds[index] < round)
        {
            latencyUs.recordValue((lastNs - schedule.dueNs(index, ++rounds[index])) / 1_000);
        }
    }

    private void subscribe(final String name)
    {
        for (int first = 0; first < symbols; first += SYMBOLS_PER_REQUEST)
        {
            final ObjectNode request =
                Output.object().put("op", "subscribe").put("channel", name).put("intervalMs", intervalMs);
            for (int index = first; index < Math.min(symbols, first + SYMBOLS_PER_REQUEST); index++)
            {
                request.withArrayProperty("symbols").add(MadeBooks.VENUE + ":" + MadeBooks.symbol(index));
            }
            channel.writeAndFlush(new TextWebSocketFrame(request.toString()));
        }
    }

    private static int index(final String text)
    {
        return (int)digits(text, SYMBOL);
    }

    /** The number behind a text, without its point. */
    private static long digits(final String text, final String before)
    {
        long number = 0;
        for (int at = text.indexOf(before) + before.length(); "\"/".indexOf(text.charAt(at)) < 0; at++)
        {
            number = '.' == text.charAt(at) ? number : 10 * number + text.charAt(at) - '0';
        }
        return number;
    }
}

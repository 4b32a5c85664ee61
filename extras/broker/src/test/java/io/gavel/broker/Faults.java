package io.gavel.broker;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Breaks an instance's database connection at a commit: before it is done, or when only its answer is missing. */
final class Faults implements UnaryOperator<Connection>
{
    private final AtomicInteger commitsLeft = new AtomicInteger(-1);
    private volatile boolean isCommitted;
    private volatile boolean isFatal;
    private volatile boolean isDead;
    private volatile boolean hasStruck;

    /** After a fatal fault no commit succeeds, as if the process had died in that one. */
    void strikeAt(final int commit, final boolean afterCommit, final boolean fatal)
    {
        isCommitted = afterCommit;
        isFatal = fatal;
        hasStruck = false;
        commitsLeft.set(commit);
    }

    boolean hasStruck()
    {
        return hasStruck;
    }

    boolean isDead()
    {
        return isDead;
    }

    @Override
    public Connection apply(final Connection real)
    {
        return (Connection)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Connection.class},
            (proxy, method, arguments) ->
            {
                if ("commit".equals(method.getName()))
                {
                    strike(real);
                }
                try
                {
                    return method.invoke(real, arguments);
                }
                catch (final InvocationTargetException e)
                {
                    throw e.getCause();
                }
            });
    }

    private void strike(final Connection real) throws SQLException
    {
        final boolean isDue = !isDead && commitsLeft.decrementAndGet() == 0;
        if (isDue && isCommitted)
        {
            real.commit();
        }
        if (isDue || isDead)
        {
            isDead = isFatal;
            hasStruck = true;
            throw new SQLException("the test broke the connection", "08006");
        }
    }
}

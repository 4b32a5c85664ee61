--
-- PostgreSQL database dump
--

\restrict 9uz5M4iIEm6NzybacFQpCwdbg7SQYsXIqg4lDA8SjkA5kEm6Mq1XGLJrsRmXEPp

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

--
-- Name: candle; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
)
PARTITION BY RANGE (seconds, "time");


SET default_table_access_method = heap;

--
-- Name: candle_20261224; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_20261224 (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
);


--
-- Name: candle_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_day (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
);


--
-- Name: reached; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reached (
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL
);


--
-- Name: trade; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL
)
PARTITION BY RANGE (time_ns);


--
-- Name: trade_20261224; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_20261224 (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL
);


--
-- Name: trading_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trading_day (
    instrument_id integer NOT NULL,
    date integer NOT NULL,
    told integer NOT NULL,
    over integer NOT NULL,
    first_match_id bigint NOT NULL
);


--
-- Name: candle_20261224; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_20261224 FOR VALUES FROM (60, '1798070400') TO (60, '1798675200');


--
-- Name: candle_day; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_day FOR VALUES FROM (86400, MINVALUE) TO (86400, MAXVALUE);


--
-- Name: trade_20261224; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade ATTACH PARTITION public.trade_20261224 FOR VALUES FROM ('1798070400000000000') TO ('1798675200000000000');


--
-- Data for Name: candle_20261224; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_20261224 VALUES (1, 60, 1798208880, 20812, 1, 10000, 10000, 10000, 10000, 60, 0, 600000, 2);
INSERT INTO public.candle_20261224 VALUES (2, 60, 1798208880, 20812, 2, 600000, 600000, 600000, 600000, 250, 0, 150000000, 2);


--
-- Data for Name: candle_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_day VALUES (1, 86400, 1798156800, 20812, 1, 10000, 10000, 10000, 10000, 60, 0, 600000, 2);
INSERT INTO public.candle_day VALUES (2, 86400, 1798156800, 20812, 2, 600000, 600000, 600000, 600000, 250, 0, 150000000, 2);


--
-- Data for Name: reached; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reached VALUES (107, 6400, 1798208944063110626);


--
-- Data for Name: trade_20261224; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_20261224 VALUES (1, 1, 1798208932792278477, 10000, 30, 1, 0, 0, 20812);
INSERT INTO public.trade_20261224 VALUES (2, 2, 1798208934864895931, 600000, 125, 1, 0, 0, 20812);
INSERT INTO public.trade_20261224 VALUES (1, 3, 1798208937807499053, 10000, 30, 1, 0, 0, 20812);
INSERT INTO public.trade_20261224 VALUES (2, 4, 1798208939971755671, 600000, 125, 1, 0, 0, 20812);


--
-- Data for Name: trading_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trading_day VALUES (1, 20812, 0, 0, 1);
INSERT INTO public.trading_day VALUES (2, 20812, 0, 0, 2);


--
-- Name: candle candle_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle
    ADD CONSTRAINT candle_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_20261224 candle_20261224_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_20261224
    ADD CONSTRAINT candle_20261224_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_day candle_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_day
    ADD CONSTRAINT candle_day_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: trade trade_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade
    ADD CONSTRAINT trade_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trade_20261224 trade_20261224_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_20261224
    ADD CONSTRAINT trade_20261224_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trading_day trading_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trading_day
    ADD CONSTRAINT trading_day_pkey PRIMARY KEY (instrument_id);


--
-- Name: trade_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_time ON ONLY public.trade USING brin (time_ns);


--
-- Name: trade_20261224_time_ns_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_20261224_time_ns_idx ON public.trade_20261224 USING brin (time_ns);


--
-- Name: candle_20261224_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_20261224_pkey;


--
-- Name: candle_day_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_day_pkey;


--
-- Name: trade_20261224_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_pkey ATTACH PARTITION public.trade_20261224_pkey;


--
-- Name: trade_20261224_time_ns_idx; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_time ATTACH PARTITION public.trade_20261224_time_ns_idx;


--
-- PostgreSQL database dump complete
--

\unrestrict 9uz5M4iIEm6NzybacFQpCwdbg7SQYsXIqg4lDA8SjkA5kEm6Mq1XGLJrsRmXEPp


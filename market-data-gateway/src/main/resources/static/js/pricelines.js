/** Alerts and orders as lines on the chart: a click makes an alert, a drag moves a line. */

import {LineStyle} from '../vendor/lightweight-charts/lightweight-charts.standalone.production.mjs';

const REACH = 8;

/** Draws the lines of the market shown, and hears the pointer. */
export class PriceLines
{
    /**
     * @param {Candles} candles to draw on.
     * @param {HTMLElement} root of the chart.
     * @param {Alerts} alerts to make and to move.
     */
    constructor(candles, root, alerts)
    {
        this.candles = candles;
        this.root = root;
        this.alerts = alerts;
        this.marks = [];
        this.lines = [];
        this.dragged = null;
        // Before the chart hears of it, which would scroll.
        root.addEventListener('pointerdown', event => this.grab(event), {capture: true});
        root.addEventListener('pointermove', event => this.drag(event));
        root.addEventListener('pointerup', event => this.drop(event));
        root.addEventListener('pointercancel', () => this.release());
        matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
        candles.chart.subscribeClick(({point}) =>
        {
            if (point && alerts.isMaking() && !this.near(point.y))
            {
                alerts.add(candles.prices.coordinateToPrice(point.y));
            }
        });
    }

    /**
     * Shows these lines beside those of the alerts.
     *
     * @param {{id: string, price: number, title: string, colour: string, move: function(number)}[]} marks
     */
    mark(marks)
    {
        if (JSON.stringify(marks) !== JSON.stringify(this.marks))
        {
            this.marks = marks;
            this.draw();
        }
    }

    /** Draws the lines anew. */
    draw()
    {
        this.lines.forEach(({line}) => this.candles.prices.removePriceLine(line));
        const style = getComputedStyle(document.documentElement);
        const alerts = this.alerts.here().map(alert =>
            ({price: Number(alert.price), title: 'Alert', colour: '--accent', move: to => this.alerts.move(alert, to)}));
        this.lines = [...alerts, ...this.marks].map(({price, title, colour, move}) => ({
            price,
            move,
            line: this.candles.prices.createPriceLine(
                {price, title, color: style.getPropertyValue(colour).trim(), lineWidth: 1, lineStyle: LineStyle.Dashed})
        }));
    }

    yOf(event)
    {
        return event.clientY - this.root.getBoundingClientRect().top;
    }

    near(y)
    {
        return this.lines.find(({line}) =>
            Math.abs(this.candles.prices.priceToCoordinate(line.options().price) - y) <= REACH);
    }

    grab(event)
    {
        this.dragged = this.near(this.yOf(event)) ?? null;
        this.candles.chart.applyOptions({handleScroll: null === this.dragged, handleScale: null === this.dragged});
        if (this.dragged)
        {
            this.root.setPointerCapture(event.pointerId);
        }
    }

    drag(event)
    {
        this.root.classList.toggle('on-alert', Boolean(this.dragged ?? this.near(this.yOf(event))));
        this.dragged?.line.applyOptions({price: this.candles.prices.coordinateToPrice(this.yOf(event))});
    }

    drop()
    {
        const {price, move, line} = this.dragged ?? {};
        this.release();
        if (line && line.options().price !== price)
        {
            move(line.options().price);
        }
    }

    release()
    {
        this.dragged = null;
        this.candles.chart.applyOptions({handleScroll: true, handleScale: true});
    }
}

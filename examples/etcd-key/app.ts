import { App } from 'aws-cdk-lib';
import { ConfigStack } from './stack';

const app = new App();
new ConfigStack(app, 'Config', { etcdUrl: 'https://etcd.example.com:2379', key: '/shop/theme', value: 'dark' });
